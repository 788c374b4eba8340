"""Faults, spawned programs, the pytest plugin and its example."""
import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import rehome
from rehome import events as ev
from rehome._command import attempts

PLUGIN = ("-p", "rehome.pytest_plugin", "-p", "no:cacheprovider")


@pytest.mark.rehome(speed=5)
@pytest.mark.stress
def test_an_application_that_is_cut_off_fails_over(cluster):
    provider = cluster.connect("ivr", "ivr", heartbeat_s=5)
    cluster.cut(provider, "ccm1")
    provider.wait_for(ev.ProviderInService, node="ccm2")
    cluster.heal(provider, "ccm1")


def test_every_fault_reaches_the_cluster_and_its_report(cluster, tmp_path):
    a, b = "ccm2:callmanager", "ccm3:callmanager"
    cluster.slow(a, b, 0.002)
    cluster.drop_link(a, b, one_way=True)
    cluster.lock_database()
    with pytest.raises(rehome.CommandError, match="locked"):
        cluster.run("set-line", "6001", busy_trigger=1)
    cluster.unlock_database()
    cluster.fill_disk()
    cluster.free_disk()
    cluster.unplug(cluster.phone("1008"))
    cluster.plug("1008")
    cluster.overload("ccm2", 0.05)
    cluster.relieve("ccm2")
    cluster.term(b)
    cluster.restart("ccm3:ctimanager")
    cluster.at("ccm1:callmanager", "StationOffHook", "kill ccm2:ctimanager")
    cluster.crash_at("ccm1:callmanager", "CcSetupReq")
    cluster.run("phone 1001 call 1002")
    cluster.phone("1003").wait_for_node("ccm2")
    with pytest.raises(rehome.Timeout, match="state RINGING .* registered at 2"):
        cluster.phone("1003").answer(timeout=0)
    assert "SDLLinkOOS" in [alarm["name"] for alarm in cluster.alarms()]
    cluster.report(tmp_path / "report.html", title="<b>mine")
    page = (tmp_path / "report.html").read_text()
    faults = [f"slow {a} {b} 2 ms", f"drop_link {a} {b}", "unlock_database", "fill_disk",
              "free_disk", f"term {b}", "start ccm3:ctimanager", "kill ccm2:ctimanager",
              "unplug SEP000000000008", f"overload {a} 50 ms", f"relieve {a}"]
    assert [fault for fault in faults if fault not in page] == [] and "<b>mine" not in page


def test_checks_do_not_pass_vacuously_and_faults_have_effects(cluster):
    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6001")
    call = cluster.talk("1002", line)
    with pytest.raises(rehome.ExpectationFailed, match="no fault has touched the call"):
        call.expect_preserved(0)
    with pytest.raises(rehome.Timeout, match=r"stayed in service at ccm1\nCTIP_6001 has been"):
        cluster.expect_failover(provider, "6001", "ccm2", within=0)
    cluster.phone("1002").hold()
    cluster.phone("1002").wait_for_state("ONHOLD")
    cluster.kill("ccm1:callmanager")
    call.expect_dropped()
    cluster.expect_failover(provider, "6001", "ccm2")
    assert cluster.node("6001") == "ccm2" and "ccm1 was killed" in cluster.why("6001")
    [effect] = cluster.effects()
    assert effect.startswith("kill ccm1:callmanager: ") and effect.endswith("; 1 call dropped")
    cluster.phone("1001").wait_for_node("ccm2")
    assert "would fail" in cluster.why("4999", caller="1001")
    with pytest.raises(rehome.ExpectationFailed, match=r"(?s)1001 called 4999.*matched 4999"):
        cluster.talk("1001", "4999")


@pytest.mark.rehome("four-nodes")
def test_a_traffic_accounts_for_its_callers(cluster):
    calls = cluster.traffic("5000", agents={"pool": "agents"}, per_minute=30, talk=3)
    cluster.advance(6)
    cluster.kill("sub1:ctimanager")
    calls.expect_served()
    calls.stop()
    ledger = calls.ledger()
    assert ledger.served >= 3
    assert ledger.served + ledger.lost + ledger.waiting == len(ledger.callers)
    assert ledger.callers[0].number == "5550100" and ledger.callers[0].at.startswith("SEP20")

    call = cluster.talk("2024", "5000", answered_by=[str(2001 + i) for i in range(23)])
    assert call.story.answered_line.startswith("20")

    nowhere = cluster.traffic("4999", per_minute=60)
    with pytest.raises(rehome.ExpectationFailed, match=r"Caller 1 \(.*\) was refused"):
        nowhere.expect_served()
    nowhere.expect_served(accept="refused")


@pytest.mark.rehome("gateways")
def test_a_gateway_places_answers_and_preserves_calls(cluster):
    gateway = cluster.gateway("hq-gw")
    gateway.wait_for_node("ccm1")
    provider = cluster.connect("ivr", "ivr")
    provider.open_line("6001")
    gateway.call("5556001", caller="5550123")
    provider.wait_for(ev.NewCall, calling="5550123")
    call = cluster.talk("1002", "95550199")
    cluster.kill("ccm1:callmanager")
    gateway.wait_for_node("ccm2")
    call.expect_preserved(1)
    gateway.unplug()
    assert "unplugged" in cluster.why("hq-gw")


@pytest.mark.rehome("gateways")
def test_results_are_typed_and_a_route_can_be_required(cluster):
    cluster.run("admin change parameter callmanager 'CDR Enabled Flag' --value True")
    cluster.restart("ccm2:callmanager")
    cluster.kill("ccm1:callmanager")
    cluster.gateway("hq-gw").wait_for_node("ccm2")
    call = cluster.talk("1002", "95550199", gateway=cluster.gateway("hq-gw"), sent="5550199")
    assert (call.story.gateway, call.story.sent_calling) == ("hq-gw", "1002")
    assert call.story.audio == "both" and call.story.steps[0].kind == "ROUTE_PATTERN"
    assert cluster.explain(call.story.call).story.sent == "5550199"
    assert cluster.explain("hq-gw").node == "ccm2" and cluster.explain("hq-gw").story is None
    with pytest.raises(rehome.ExpectationFailed, match="as 9911, but .* through hq-gw as 911"):
        cluster.talk("1003", "911", sent="9911")
    assert cluster.explain("4999", caller="1001").story.outcome == "failed"
    with pytest.raises(rehome.ExpectationFailed):
        cluster.talk("1001", "4999")
    cluster.phone("1001").hangup()
    cluster.phone("1001").wait_for_state("IDLE")
    [record] = cluster.cdr()
    assert (record.calling, record.original_called, record.cause) == ("1001", "4999", 1)


@pytest.mark.rehome("branch-office")
def test_a_phone_can_be_awaited_at_its_srst_router(cluster):
    cluster.kill("ccm1")
    cluster.kill("ccm2")
    cluster.phone("2001").wait_for_node("branch:srst")


def test_a_program_gets_its_arguments_and_its_exit_ends_the_wait(cluster, tmp_path, monkeypatch):
    monkeypatch.setenv("LATE", "late")
    script = 'echo "$1|$LATE|$OWN|$REHOME_PASSWORD|$PWD"; exit 3'
    app = cluster.spawn(["sh", "-c", script, "sh", "a 'b' $c;"], user="ivr", env={"OWN": "x y"},
                        cwd=tmp_path)
    with pytest.raises(rehome.CommandError, match="status 3"):
        app.wait_for(ev.ProviderInService)
    assert not app.running and app.output == f"a 'b' $c;|late|x y|ivr|{tmp_path}\n"


def test_the_events_of_a_program_cover_all_its_providers_and_starts(cluster):
    script = ("import rehome; first = rehome.connect(); rehome.connect(instance='second'); "
              "first.open_line('1001'); list(first.events())")
    app = cluster.spawn([sys.executable, "-c", script], user="ivr")
    for kind in (ev.ProviderInService, ev.ProviderInService, ev.LineInService):
        app.wait_for(kind)
    cluster.restart(app)
    app.wait_for(ev.ProviderInService)


def test_a_transcript_cannot_spawn(tmp_path):
    (tmp_path / "a.transcript").write_text("> cluster three-nodes\n> spawn x true\n")
    done = subprocess.run(["rehome", "run", "--host=real", "a.transcript"], cwd=tmp_path,
                          capture_output=True, text=True)
    assert "spawn cannot be used in a transcript" in done.stdout + done.stderr


def test_the_example_passes(pytester, root):
    pytester.runpytest(*PLUGIN, root / "docs/examples/pytest").assert_outcomes(passed=2)


def test_markers_and_reports(pytester):
    folder = pytester.mkdir("suite")
    subprocess.run(["rehome", "admin", "create", folder / "my.db", "--topology", "users"],
                   check=True)
    original = (folder / "my.db").read_bytes()
    (folder / "test_mine.py").write_text("""
import pytest
pytestmark = pytest.mark.rehome("tree-nodes", speed=4)

@pytest.mark.rehome(database="my.db")
def test_database(cluster):
    status = cluster.status()
    assert (status["speed"], len(status["nodes"])) == (4, 2)
    cluster.run("set-line", "6001", cfa="1001")

@pytest.mark.rehome("my.db")
def test_database_as_topology(cluster):
    test_database(cluster)

@pytest.mark.rehome("users")
@pytest.mark.parametrize("name", ["../x"])
def test_fails(cluster, name):
    cluster.spawn("echo $((6 * 7)) words").wait_for_output("words")
    raise RuntimeError("on purpose")

def test_unknown_topology(cluster): pass

@pytest.mark.rehome(sped=2)
def test_unknown_argument(cluster): pass
""")
    result = pytester.runpytest(*PLUGIN, "--strict-markers", "--junitxml=junit.xml")
    result.assert_outcomes(passed=2, failed=1, errors=2)
    [report] = (pytester.path / "rehome-report").iterdir()
    result.stdout.fnmatch_lines(["E*three-nodes*", "E*did you mean 'speed'*", "42 words",
                                 "*Rehome reports*", str(report)])
    assert "RuntimeError: on purpose" in report.read_text() and "42 words" in report.read_text()
    assert str(report) in (pytester.path / "junit.xml").read_text()
    assert (folder / "my.db").read_bytes() == original


def test_a_challenge_reports_the_faults_that_no_check_needs(pytester):
    pytester.makepyfile("""
import pytest
from rehome._command import attempts

@pytest.mark.rehome(strict=False)
def test_slips(cluster):
    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6002", wait=False)
    assert any(line.in_service for _ in attempts(30))
    cluster.lock_database()
    provider.wait_for("LineInService", dn="6002")
    cluster.kill("ccm2")
    status = cluster.status()
    assert status.program("ccm2:callmanager").state == "down" and status == dict(status)
    assert status.device("1001").at[0].node == "ccm1" and status.links[0].from_
    assert status.trunks == [] and not hasattr(status, "program_list")
""")
    result = pytester.runpytest(*PLUGIN, "--rehome-challenge", "--junitxml=junit.xml")
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines([
        "*note: the wait for LineInService returned an event from before 'lock_database'*",
        "*note: this test also passes without 'lock_database' (fault 1), which took nothing*",
        "*challenge: depends on 1 of 2 faults"])
    assert "also passes without" in (pytester.path / "junit.xml").read_text()
    assert not (pytester.path / "rehome-report").exists()


def is_running(pid):
    try:
        return "zombie" not in Path(f"/proc/{pid}/status").read_text()
    except OSError:
        return False


@pytest.mark.stress
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_nothing_outlives_pytest(tmp_path, number):
    (tmp_path / "test_stuck.py").write_text("""
import json, signal
signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it

def test_stuck(cluster):
    provider = cluster.connect("ivr", "ivr")
    app = cluster.spawn(["tail", "-f", "/dev/null"])
    cluster.freeze(app)
    cluster.freeze("ccm3")
    pids = [program["pid"] for program in cluster._programs()]
    pids += [cluster._process.pid, app._session._channel._process.pid]
    print(json.dumps([str(cluster.directory), pids]), flush=True)
    provider.wait_for("NewCall")
""")
    with subprocess.Popen([sys.executable, "-m", "pytest", "-qs", *PLUGIN], cwd=tmp_path,
                          stdout=subprocess.PIPE) as runner:
        directory, pids = json.loads(runner.stdout.readline())
        assert all(map(is_running, pids))
        runner.send_signal(number)
        runner.communicate()
    assert any(not any(map(is_running, pids)) for _ in attempts(30))
    assert not Path(directory).exists()
