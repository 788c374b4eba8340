"""Strict mode, copies of databases, challenges, and passwords in reports."""
import lzma
import subprocess
import sys
from contextlib import nullcontext

import pytest
import rehome
from rehome._command import attempts

PLUGIN = ("-p", "rehome.pytest_plugin", "-p", "no:cacheprovider")

# Before pytest 9, subtests come from a plugin. It reports them through the same hooks.
SUBTESTS = """
import contextlib, types, pytest

@pytest.fixture
def subtests(request):
    @contextlib.contextmanager
    def test():
        info = None
        try:
            yield
        except (Exception, pytest.skip.Exception):
            info = pytest.ExceptionInfo.from_current()
        call = pytest.CallInfo.from_call(lambda: None, "call")
        call.excinfo, hooks = info, request.node.ihook
        report = hooks.pytest_runtest_makereport(item=request.node, call=call)
        hooks.pytest_runtest_logreport(report=report)
    return types.SimpleNamespace(test=test)
"""


def test_a_refused_action_raises_an_error_unless_it_is_expected(cluster):
    phone = cluster.phone("1001")
    with cluster.expect_refused("OPERATION_NOT_ALLOWED"):
        phone.press("pickup")
    with pytest.raises(rehome.ExpectationFailed, match="with 'BUSY', but got: .*pickup group"):
        with cluster.expect_refused("BUSY"):
            phone.press("pickup")
    with pytest.raises(rehome.ExpectationFailed, match="was not refused"):
        with cluster.expect_refused():
            phone.call("1002")
    cluster.kill("ccm2")
    with pytest.raises(rehome.CommandError, match="refused: cut ccm2 ccm3.*\n.*expect_refused"):
        cluster.cut("ccm2", "ccm3", one_way=True)


def test_closing_a_cluster_fails_for_each_mistake():
    cluster = rehome.Cluster()
    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6001", wait=False)
    assert any(line.in_service for _ in attempts(30))
    cluster.spawn("exit 3", name="missed")
    seen = cluster.spawn("exit 4", name="seen")
    assert any(not seen.running for _ in attempts(30))
    cluster.at("ccm1:callmanager", "StationOffHook", "kill ccm3:ctimanager")
    cluster.kill("ccm3:ctimanager")
    provider.wait_for("LineInService")
    cluster.talk("1001", "1002")
    cluster.crash_at("ccm2:callmanager", "StationOffHook")
    with pytest.raises(rehome.ExpectationFailed) as failure:
        cluster.close()
    lines = str(failure.value).split("\n")
    pytest.LineMatcher(lines).fnmatch_lines([
        "refused: at ccm1:callmanager *: ccm3:ctimanager is down*",
        "the fault was never injected: ccm2:callmanager *",
        "app:missed ended unexpectedly: *status 3*",
        "the wait for LineInService returned an event from before 'kill ccm3:ctimanager'*",
        "*strict=False*"])
    assert len(lines) == 5 and not cluster.directory.exists()
    cluster.close()


def test_an_event_between_two_faults_is_no_mistake(cluster):
    provider = cluster.connect("ivr", "ivr")
    cluster.kill("ccm1:ctimanager")
    assert any(provider.node == "ccm2" for _ in attempts(30))
    cluster.kill("ccm3")
    provider.wait_for("ProviderInService", node="ccm2")


def test_old_output_does_not_satisfy_a_second_wait(cluster):
    app = cluster.spawn("echo ready; exec sleep 60")
    app.wait_for_output("ready")
    with pytest.raises(rehome.Timeout, match="'ready' once more"):
        app.wait_for_output("ready", timeout=0)
    cluster.restart(app)
    app.wait_for_output("ready")
    assert app.output == "ready\nready\n"


def test_output_from_before_a_fault_fails_a_wait_unless_it_is_drained():
    cluster = rehome.Cluster()
    old, drained = (cluster.spawn(r"printf 'in service\r\nready'; exec sleep 60") for _ in "12")
    old.wait_for_output("ready")
    drained.wait_for_output("ready")
    drained.drain()
    cluster.kill("ccm1")
    old.wait_for_output("in service\n")
    with pytest.raises(rehome.Timeout, match="after drain"):
        drained.wait_for_output("in service", timeout=0)
    with pytest.raises(rehome.ExpectationFailed, match=r"output 'in service.*before 'kill ccm1'"
                                                       r".*drain\(\) \(test_verdict.py:\d+\)"):
        cluster.close()


@pytest.mark.parametrize("fault, fails", [
    ("kill ccm3", False), ("kill ccm2:callmanager", True), ("freeze ccm2:callmanager", True)])
def test_the_result_of_a_fault_is_outdated_only_by_a_related_one(fault, fails):
    cluster = rehome.Cluster()
    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6001")
    cluster.kill("ccm1:callmanager")
    assert any(line.in_service and line.node == "ccm2" for _ in attempts(30))
    cluster.phone("1001").wait_for_node("ccm2")
    cluster.run(fault)
    provider.wait_for("LineInService", node="ccm2")
    with pytest.raises(rehome.ExpectationFailed, match=fault) if fails else nullcontext():
        cluster.close()


def test_pytest_explains_a_strict_failure_and_a_refusal(pytester):
    pytester.makepyfile(test_it="""
def test_without_with(cluster):
    cluster.expect_refused("ILLEGAL_CALLSTATE")

def test_key(cluster):
    cluster.phone("1001").press("answer")

def test_request(cluster):
    cluster.connect("ivr", "ivr").acquire("MISSING")
""")
    pytester.runpytest(*PLUGIN, "--tb=line", "-rN", "-k", "without").stdout.fnmatch_lines(
        ["*test_it.py:1: expect_refused has checked nothing (test_it.py:2)*"])
    pytester.runpytest(*PLUGIN, "-k", "not without").stdout.fnmatch_lines(
        ["*_ test_key _*", "E*use expect_refused*",
         "*_ test_request _*", "*expect_refused(REASON)*"])


def test_a_script_that_exits_early_is_judged():
    script = """
import os, rehome, sys
with rehome.Cluster() as cluster:
    cluster.spawn("exit 3")
    os.environ["PATH"] = ""
    while "status 3" not in cluster.run("status", programs=True):
        pass
    sys.exit(0)
"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)
    assert done.returncode == 1 and "ended unexpectedly" in done.stderr


def test_pytest_fails_a_test_unless_it_explores(pytester):
    pytester.makepyfile("""
import pytest

def slip(cluster):
    cluster.spawn("exit 3")
    while "status 3" not in cluster.run("status", programs=True):
        pass

@pytest.mark.rehome(nowarn=True)
def test_strict(cluster):
    slip(cluster)

def test_closes(cluster):
    slip(cluster)
    cluster.close()

@pytest.mark.rehome(strict=False)
def test_explores(cluster):
    cluster.phone("1001").press("pickup")
    slip(cluster)
""")
    result = pytester.runpytest(*PLUGIN)
    result.assert_outcomes(passed=1, failed=2)
    result.stdout.fnmatch_lines(["*_ test_strict _*", "app:sh ended unexpectedly: *",
                                 "*::test_explores", "  note: refused: 1001 pickup: *",
                                 "  note: app:sh ended unexpectedly: *"])
    assert list(pytester.path.glob("rehome-report/test_strict-*"))


@pytest.mark.parametrize("argument", ["topology", "database"])
def test_a_database_of_an_old_release_stays_as_it_is(root, tmp_path, argument):
    original = lzma.decompress((root / "tests/compat/8c779bb5/cluster.db.xz").read_bytes())
    (file := tmp_path / "lab.db").write_bytes(original)
    with rehome.Cluster(**{argument: file}) as cluster:
        cluster.run("admin add partition copied")
        assert "copied" in cluster.run("admin list partition")
    assert file.read_bytes() == original and list(tmp_path.iterdir()) == [file]


def test_a_database_is_edited_on_request(tmp_path):
    file = tmp_path / "lab.db"
    subprocess.run(["rehome", "admin", "create", file, "--topology", "users"], check=True)
    with rehome.Cluster(file, copy=False) as cluster:
        cluster.run("admin add partition stored")
    assert b"stored" in subprocess.check_output(
        ["rehome", "admin", "--database", file, "list", "partition"])


def challenge(pytester, tests):
    """Returns the result, and the lines of each test in the summary of faults."""
    if not hasattr(pytest, "Subtests"):
        pytester.makeconftest(SUBTESTS)
    (pytester.path / "one.lua").write_text(
        'return { nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" } }')
    pytester.makepyfile(test_it="""
import pytest, rehome
pytestmark = pytest.mark.rehome("one.lua")

def kill(cluster):
    cluster.kill("ccm1:ctimanager")
    return cluster.status().program("ccm1:ctimanager").state == "down"
""" + tests)
    result = pytester.runpytest(*PLUGIN, "--rehome-challenge", "--tb=no", "-rN")
    sections = str(result.stdout).partition(" Rehome faults ")[2].split("\ntest_it.py::")[1:]
    return result, {name: [line.strip() for line in lines if line.startswith("  ")]
                    for name, *lines in map(str.splitlines, sections)}


def test_a_challenge_sees_the_checks_in_subtests(pytester):
    result, lines = challenge(pytester, """
def test_subtests(cluster, subtests):
    killed = kill(cluster)
    with subtests.test():
        pytest.skip("in every run")
    with subtests.test():
        assert killed

@pytest.mark.xfail
@pytest.mark.parametrize("n", [1])
def test_xfail(cluster, n):
    assert kill(cluster)
""")
    assert result.ret == 0
    for name in ("test_subtests", "test_xfail[1]"):
        effect, summary = lines[name]
        assert effect.startswith("kill ccm1:") and summary == "challenge: depends on 1 of 1 fault"


def test_a_challenge_without_a_result_says_so(pytester):
    result, lines = challenge(pytester, """
@pytest.fixture
def killed(cluster):
    assert kill(cluster)

def test_fixture(killed): pass

def test_skips(cluster):
    if not kill(cluster):
        pytest.skip()

def test_waits_for_ever(cluster):
    if not kill(cluster):
        rehome._test.current.longest_wait = 0.01
        cluster.spawn("exec sleep 60").wait_for_output("never", timeout=float("inf"))

def test_failed_subtest(cluster, subtests):
    kill(cluster)
    with subtests.test():
        assert False
""")
    assert result.ret == 1
    assert {name: found[-1] for name, found in lines.items() if "challenge:" in found[-1]} == {
        "test_fixture": "challenge: inconclusive for 1 of 1 fault",
        "test_skips": "challenge: inconclusive for 1 of 1 fault",
        "test_waits_for_ever": "challenge: ran out of time for 1 of 1 fault"}


def test_no_report_has_a_password(pytester, monkeypatch):
    monkeypatch.setenv("GIVEN", "Marked7")
    pytester.makepyfile("""
import os, pytest

def secret():
    return os.environ["GIVEN"]

@pytest.mark.parametrize("mistake", [
    lambda c: c.connect("ivr", secret()),
    lambda c: c.connect("ivr", secret().encode()),
    lambda c: c.connect("ivr", secret() * 10_000),
    lambda c: c.run("spawn", "x", "true", password=secret() + "\\0" + secret()),
    lambda c: c.spawn("exit 3", user="ivr", password=secret(),
                      env={"P": secret()}).wait_for("NewCall"),
])
def test_fails(cluster, mistake):
    mistake(cluster)
""")
    result = pytester.runpytest(*PLUGIN, "--showlocals", "--tb=long", "--junitxml=junit.xml")
    result.assert_outcomes(failed=5)
    assert "Marked7" not in str(result.stdout)
    assert [file for file in pytester.path.rglob("*")
            if file.is_file() and b"Marked7" in file.read_bytes()] == []
