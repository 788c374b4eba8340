"""Providers and the cluster fixture through the relay."""
import hashlib
import json
import os
import random
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest
import rehome
from rehome import _relay
from rehome import events as ev
from rehome._command import attempts

PLUGIN = ("-p", "rehome.pytest_plugin", "-p", "no:cacheprovider")
HELLO = b'{"event":"Hello","version":1,"name":"x"}\n'
LISTENER = [sys.executable, "-c", "import rehome; p = rehome.connect(); p.open_line('6001'); "
                                  "print('open'); list(p.events()); input()"]
# Leaves what Python has on Windows, as far as the package could use it.
NO_POSIX = """
import os, selectors, shutil, signal, socket, subprocess
for module, names in ((socket, "MSG_NOSIGNAL AF_UNIX"), (os, "killpg setsid getpgid fork"),
                      (signal, "SIGSTOP SIGCONT SIGKILL SIGHUP SIGPIPE")):
    for name in names.split():
        delattr(module, name)
subprocess.Popen.kill = lambda self: self.send_signal(9)
"""


@pytest.fixture(scope="module")
def server():
    """The variables of a running cluster, and `run` for commands on its own machine."""
    program = shutil.which("rehome")
    with subprocess.Popen([program, "up", "three-nodes", "--relay", "--relay-at=0", "--foreground",
                           f"--owner={os.getpid()}"], stdout=subprocess.PIPE, text=True) as up:
        name = up.stdout.readline().split()[1]

        def run(*words):
            return subprocess.check_output([program, "--cluster", name, *words], text=True)

        # Nothing is skipped while a remote application is connected.
        for service, timer in (("callmanager", "CallManager Start Time"),
                               ("ctimanager", "CTIManager Start Time"),
                               ("ctimanager", "Provider Open Time")):
            run("admin", "change", "parameter", service, timer, "--value=0")
        for node in ("ccm1", "ccm2", "ccm3"):
            run("restart", f"{node}:ctimanager")
        variables = json.loads(run("env", "--json", "--user=ivr"))
        host, port = variables["REHOME_RELAY"].split(":")
        der = ssl.PEM_cert_to_DER_cert(ssl.get_server_certificate((host, int(port))))
        pinned = f"tls://{host}:{port}?sha256={hashlib.sha256(der).hexdigest()}"
        yield {"variables": {**variables, "REHOME_RELAY": pinned}, "plain": f"{host}:{port}",
               "run": run, "name": name}
        up.terminate()


@pytest.fixture
def remote(server, monkeypatch):
    """The environment of another computer."""
    for name, value in server["variables"].items():
        monkeypatch.setenv(name, value)
    folders = [folder for folder in os.get_exec_path() if not Path(folder, "rehome").exists()]
    monkeypatch.setenv("PATH", os.pathsep.join(folders))
    return server


@contextmanager
def fake_relay(*chunks, then_close=True):
    """Answers a hello with these bytes. Yields its address and the lines that it receives."""
    lines = []

    def serve():
        with listener.accept()[0] as connection, connection.makefile("rb") as reader:
            with suppress(OSError):
                lines.append(reader.readline())
                for chunk in chunks:
                    connection.sendall(chunk)
                if then_close:
                    connection.shutdown(socket.SHUT_WR)
                for line in reader:
                    lines.append(line)

    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = threading.Thread(target=serve, daemon=True)
        thread.start()
        yield f"127.0.0.1:{listener.getsockname()[1]}", lines
        thread.join()


def is_running(pid):
    try:
        return "zombie" not in Path(f"/proc/{pid}/status").read_text()
    except OSError:
        return False


def test_the_example_passes_without_posix(remote, root, tmp_path):
    (tmp_path / "sitecustomize.py").write_text(NO_POSIX)
    (tmp_path / "test_signals.py").write_text("""
import pytest, rehome, sys
def test_signals(cluster):
    app = cluster.spawn([sys.executable, "-c", "import threading; threading.Event().wait()"])
    for fault in (cluster.freeze, cluster.term):
        with pytest.raises(rehome.CommandError, match="POSIX signals; use kill"):
            fault(app)
    cluster.restart(app)
    assert app.running
    cluster.kill(app)
    assert not app.running
""")
    path = f"{tmp_path}:{os.environ['PYTHONPATH']}"
    done = subprocess.run([sys.executable, "-m", "pytest", *PLUGIN, root / "docs/examples/pytest",
                           "test_signals.py"], cwd=tmp_path, env={**os.environ, "PYTHONPATH": path},
                          capture_output=True, text=True)
    assert " 3 passed" in done.stdout, done.stdout + done.stderr


def test_each_form_of_the_address_connects(remote, monkeypatch):
    plain = remote["plain"]
    pinned, _, pin = os.environ["REHOME_RELAY"].rpartition("=")
    openssl_style = bytes.fromhex(pin).hex(":").upper()
    monkeypatch.setenv("REHOME_HOSTS", "cucm.example.com=ccm2\r")
    monkeypatch.setenv("REHOME_PASSWORD", "ivr\r")
    for address in (f"\ufeff {plain}\r", f"TCP://{plain}/", f"tls://{plain}",
                    f"{pinned}={openssl_style}"):
        monkeypatch.setenv("REHOME_RELAY", address)
        with rehome.connect(ctimanagers="cucm.example.com") as provider:
            assert provider.node == "ccm2"


def test_threads_share_a_tls_connection_and_keepalives_keep_ids_in_step(remote, monkeypatch):
    monkeypatch.setattr(_relay, "KEEPALIVE_INTERVAL", 0.001)
    with rehome.connect() as provider, ThreadPoolExecutor(8) as pool:
        line = provider.open_line("6001")

        def work(_):
            with pytest.raises(rehome.InvalidRequest):  # reported by line number
                line.call("\0" * 5000)
            return len(provider.devices())

        assert set(pool.map(work, range(100))) == {6}


def test_refusals_say_what_to_do(remote, monkeypatch, tmp_path):
    plain, run = remote["plain"], remote["run"]
    pem, p12, absent = (tmp_path / name for name in ("ivr.pem", "ivr.p12", "absent.pem"))
    run("admin", "add", "usercert", "ivr", "--file", pem)
    p12.write_bytes(b"\x30\x82\x09\x00\x02\x01\x03" + bytes(2300))
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        cases = [({"relay": f"127.0.0.1:{closed.getsockname()[1]}"}, "refused; .* --relay"),
                 ({"relay": f"tls://{plain}?sha256={'0' * 64}"}, "another fingerprint.*rehome env"),
                 ({"relay": plain, "cert_file": pem}, "needs a tls:// relay"),
                 ({"relay": plain, "cluster": "x"}, "cluster= needs a local cluster"),
                 ({"cert_file": p12}, "ivr.p12.* PEM, not PKCS#12"),
                 ({"cert_file": absent}, "absent.pem.*No such file")]
        for address in ("ccm1", "ccm1:0", "ccm1:65536", f"http://{plain}", f"tls://{plain}?sha256=",
                        f"{plain}?sha256={'0' * 64}", f"tls://{plain}?sha1={'0' * 64}"):
            cases.append(({"relay": address}, "expected HOST:PORT"))
        for arguments, message in cases:
            with pytest.raises(rehome.Error, match=message):
                rehome.connect(**arguments)
    for file, message in ((pem, "REHOME_CA_FILE: .*verify failed"), ("", "load REHOME_CA_FILE"),
                          (p12, "load REHOME_CA_FILE")):
        if file == pem:  # a certificate, but not the authority's
            file = tmp_path / "leaf.pem"
            file.write_text(pem.read_text().partition("-----END CERTIFICATE-----")[0]
                            + "-----END CERTIFICATE-----\n")
        monkeypatch.setenv("REHOME_CA_FILE", str(file))
        with pytest.raises(rehome.Error, match=message):
            rehome.connect(relay=f"tls://{plain}")

    monkeypatch.setenv("REHOME_CERT_FILE", str(pem))
    rehome.connect().close()
    run("admin", "remove", "usercert", "ivr")
    with pytest.raises(rehome.BridgeError, match="revoked"):
        rehome.connect()
    monkeypatch.setenv("REHOME_RELAY_TOKEN", "wrong")
    with pytest.raises(rehome.BridgeError, match="not this cluster's token"):
        rehome.Cluster()
    monkeypatch.delenv("REHOME_RELAY_TOKEN")
    with pytest.raises(rehome.InvalidRequest, match="needs REHOME_RELAY_TOKEN"):
        rehome.Cluster()
    with pytest.raises(rehome.CommandError, match="not in PATH"):
        rehome.connect(cluster=remote["name"])


@pytest.mark.parametrize("response, message", [
    (b"", "connection was closed"), (HELLO, "closed; .* connect again"),
    (b"SSH-2.0-OpenSSH\r\n", "not that of a relay"), (b"\xff\xfe\x01\n", "not that of a relay"),
    (b"[1]\n", "not that of a relay"), (b'{"ok":1}\n', "not that of a relay"),
    (HELLO + b'\n{"event":"RelayError","text":"go away"}\n', r"relay 127.0.0.1:\d+: go away$")])
def test_a_server_that_misbehaves_is_an_error(response, message):
    with fake_relay(response) as (address, _), pytest.raises(rehome.BridgeError, match=message):
        rehome.connect("ivr", "ivr", "ccm1", relay=address)


@pytest.mark.parametrize("scheme, response", [("", b""), ("", HELLO), ("tls://", b"")])
def test_silence_is_an_error(monkeypatch, scheme, response):
    monkeypatch.setattr(_relay, "SILENCE_MAX", 0.05)
    with fake_relay(response, then_close=False) as (address, _):
        with pytest.raises(rehome.BridgeError, match="no data for 0.05 s"):
            rehome.connect("ivr", "ivr", "ccm1",
                           relay=scheme + address + (scheme and "?sha256=" + "0" * 64))


@pytest.mark.parametrize("script, name", [
    ("/srv/ivr.py", "ivr"), (r"C:\app\desk\__main__.py", "desk"), ("bin/queue", "queue"),
    ("-c", ""), ("", ""), ("my app.py", ""), ("x" * 33 + ".py", ""), ("é.py", "")])
def test_the_default_name_is_that_of_the_script(monkeypatch, script, name):
    monkeypatch.delenv("REHOME_APP", raising=False)
    monkeypatch.setattr(sys, "argv", [script, "argument"])
    with fake_relay() as (address, lines), pytest.raises(rehome.BridgeError):
        rehome.connect("ivr", "ivr", "ccm1", relay=address)
    assert json.loads(lines[0])["name"] == name


@pytest.mark.parametrize("seed", range(3))
def test_the_hello_and_any_fragmentation(monkeypatch, seed):
    monkeypatch.setenv("REHOME_TOKEN", "secret")
    monkeypatch.setenv("REHOME_APP", "mine")
    rng = random.Random(seed)
    messages = [{"event": "X", "text": "é" * rng.randrange(50000)} for _ in range(5)]
    stream = b"\n" + HELLO + b"".join(json.dumps(message, ensure_ascii=False).encode()
                                      + b"\n" * rng.randint(1, 3) for message in messages)
    cuts = [0, *sorted(rng.sample(range(len(stream)), 30)), len(stream)]
    with fake_relay(*(stream[a:b] for a, b in zip(cuts, cuts[1:]))) as (address, _):
        channel = _relay.RelayChannel(address)
        assert [next(channel.messages) for _ in messages] == messages
        channel.finish()
    # The token of a spawned program goes only to its own relay.
    with fake_relay() as (address, lines), pytest.raises(rehome.BridgeError):
        monkeypatch.setenv("REHOME_RELAY", address if seed else "127.0.0.1:1")
        rehome.connect("ivr", "ivr", "ccm1", relay=address)
    assert json.loads(lines[0]) == {"hello": 1, "keepalive": True, "name": "mine", "hosts": "",
                                    "join": "secret" if seed else ""}


def test_a_remote_test_is_strict(remote):
    with pytest.raises(rehome.ExpectationFailed, match="^app:missed ended unexpectedly.*\nThis is"):
        with rehome.Cluster() as cluster:
            with cluster.expect_refused("pickup group"):
                cluster.phone("1001").press("pickup")
            cluster.kill(cluster.spawn(["sleep", "60"], name="killed"))
            cluster.spawn("exit 3", name="missed")
            assert any(cluster._exit_reason("missed") for _ in attempts(30))


def test_a_test_sees_nothing_of_the_one_before(remote):
    with rehome.Cluster() as cluster:
        first = cluster.spawn(LISTENER, user="ivr")
        first.wait_for_output("open")
        forgotten = rehome.connect()
        forgotten.open_line("6002")
        provider = cluster.connect("ivr", "ivr")
        provider.open_line("6003")
        cluster.cut(provider, "ccm1")
        cluster.kill("ccm3")
        assert any("SDLLinkOOS" in [alarm["name"] for alarm in cluster.alarms()]
                   for _ in attempts(30))
    with pytest.raises(rehome.BridgeError):
        forgotten.devices()
    with rehome.Cluster() as cluster:
        assert "SDLLinkOOS" not in [alarm["name"] for alarm in cluster.alarms()]
        second = cluster.spawn([sys.executable, "-c", ""], user="ivr")
        assert second.name == first.name
        with pytest.raises(rehome.CommandError, match="status 0"):
            second.wait_for(ev.LineInService)
        assert second.drain() == [] and second.output == ""
        provider = cluster.connect("ivr", "ivr", "ccm3")
        assert all(provider.open_line(dn).in_service for dn in ("6001", "6002", "6003"))


def test_faults_reach_a_program_and_its_bridge(remote, tmp_path):
    def state():
        return next(p["state"] for p in cluster._programs() if p["name"] == f"app:{app.name}")

    with rehome.Cluster() as cluster:
        app = cluster.spawn(LISTENER, user="ivr", ctimanagers="ccm2")
        app.wait_for(ev.ProviderInService, node="ccm2")
        with pytest.raises(rehome.CommandError, match="already"):
            cluster.spawn("true", name=app.name)
        for fault in (cluster.start, cluster.thaw):
            with pytest.raises(rehome.CommandError, match="is running"):
                fault(app)
        cluster.freeze(app)
        assert app.running and state() == "frozen"
        cluster.thaw(app)
        cluster.restart(app)
        app.wait_for(ev.ProviderInService)
        cluster.term(app)
        assert not app.running and state() == "down"
        cluster.run(f"start app:{app.name}")
        app.wait_for(ev.ProviderInService)
        cluster.kill(app)
        assert not app.running and state() == "down"

        shell = cluster.spawn('echo "$REHOME_USER|$REHOME_RELAY_TOKEN|$OWN|$PWD|é"', cwd=tmp_path,
                              env={"OWN": "x y"})
        shell.wait_for_output(f"||x y|{tmp_path}|é\n")
        with pytest.raises(rehome.InvalidRequest, match="password=, or .* --user other"):
            cluster.spawn("true", user="other")
        with pytest.raises(rehome.CommandError, match="cannot start"):
            cluster.spawn([tmp_path / "absent"])
        with pytest.raises(rehome.CommandError, match="not available through the relay"):
            cluster.run("set-line", "6001", cfa="1002")


def test_clusters_take_turns(remote):
    def take_turn(number):
        with rehome.Cluster() as cluster:
            order.append(number)
            with pytest.raises(rehome.InvalidRequest, match="close the other Cluster"):
                rehome.Cluster()
            cluster.kill("ccm3:ctimanager")  # fails if it is down
            order.append(number)

    order = []
    with ThreadPoolExecutor() as pool:
        list(pool.map(take_turn, range(3)))
    assert order[::2] == order[1::2] and len(order) == 6


def test_markers_must_match_and_reports_are_local(remote, pytester, root):
    text = (root / "sim/topologies/three-nodes.lua").read_text()
    (pytester.path / "same.lua").write_text("\ufeff" + text.replace("\n", "\r\n"))
    (pytester.path / "three-nodes.lua").write_text(text.replace("1001", "2001"))
    pytester.makepyfile("""
import pytest
mark = pytest.mark.rehome

@pytest.mark.parametrize("case", [pytest.param(i, marks=m) for i, m in enumerate(
    [mark("users"), mark("three-nodes.lua"), mark(speed=2)])])
def test_refused(cluster, case): pass

@mark("same.lua", speed=1, realistic=True)
def test_fails(cluster):
    cluster.spawn("echo $((6 * 7)) words").wait_for_output("words")
    raise RuntimeError("on purpose \\u2713")
""")
    result = pytester.runpytest(*PLUGIN)
    result.assert_outcomes(failed=1, errors=3)
    result.stdout.fnmatch_lines([
        "E*needs the topology users, but*topology three-nodes and speed=1*",
        "E*needs the topology */three-nodes.lua, *", "E*needs speed=2, *", "42 words"])
    [report] = (pytester.path / "rehome-report").iterdir()
    assert "on purpose \u2713" in report.read_text("utf-8")
    with pytest.raises(rehome.InvalidRequest, match="needs database=my.db"):
        rehome.Cluster(database="my.db")


def test_a_frozen_program_does_not_outlive_its_test_process(remote):
    script = """if True:
        import os, rehome
        cluster = rehome.Cluster()
        app = cluster.spawn("tail -f /dev/null & echo $!; wait")
        app.wait_for_output("\\n")
        cluster.freeze(app)
        print(cluster.directory, app.output, flush=True)
        os.kill(os.getpid(), 9)"""
    done = subprocess.run([sys.executable, "-c", script], stdout=subprocess.PIPE, text=True)
    directory, pid = done.stdout.split()
    shutil.rmtree(directory)
    assert done.returncode == -signal.SIGKILL
    assert any(not is_running(pid) for _ in attempts(30))
