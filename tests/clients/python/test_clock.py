"""A test's own process on the cluster's clock."""
import queue
import socket
import subprocess
import sys
import threading
import time
from contextlib import contextmanager
from pathlib import Path

import pytest
import rehome
from rehome import events as ev

PLUGIN = ("-p", "rehome.pytest_plugin", "-p", "no:cacheprovider")
SLOW_SERVER = """
import socket, time
with socket.create_server(("127.0.0.1", 0)) as server:
    print(server.getsockname()[1], flush=True)
    client = server.accept()[0]
    while request := client.recv(100):
        time.sleep(0.3)
        client.sendall(request)
"""


def real_time():
    return float(Path("/proc/uptime").read_text().split()[0])


@contextmanager
def skipping(seconds):
    """The block takes at least that long on this process's clock, and far less in real time."""
    began, real_began = time.monotonic(), real_time()
    yield
    assert time.monotonic() - began >= seconds
    assert real_time() - real_began < seconds / 2


@contextmanager
def real_speed():
    lead = time.monotonic() - real_time()
    yield
    assert time.monotonic() - real_time() - lead < 0.2


@pytest.mark.parametrize("own_bridge", [False, True])
def test_an_application_leaves_a_frozen_ctimanager_after_a_minute(cluster, own_bridge):
    connect = rehome.connect if own_bridge else cluster.connect
    with connect("ivr", "ivr", ["ccm1", "ccm2"]) as provider:
        provider.capabilities()
        heard = time.monotonic()
        with skipping(59):
            cluster.freeze("ccm1:ctimanager")
            provider.wait_for(ev.ProviderOutOfService)
        assert 59 < time.monotonic() - heard < 70
        provider.wait_for(ev.ProviderInService, node="ccm2")


def test_the_waits_of_the_standard_library_are_skipped(cluster):
    answers = queue.SimpleQueue()
    with skipping(40):
        threading.Timer(40, answers.put, ["late"]).start()
        assert answers.get(timeout=120) == "late"
    with skipping(40):
        time.sleep(40)
    with skipping(40):
        cluster.advance(40)


def test_a_module_that_is_loaded_later_follows():
    script = """
import rehome, sys, time
with rehome.Cluster():
    assert "_asyncio" not in sys.modules
    import asyncio, ctypes, _queue
    asyncio.run(asyncio.sleep(100))
    try:
        _queue.SimpleQueue().get(timeout=100)
    except _queue.Empty:
        pass
"""
    subprocess.run([sys.executable, "-c", script], check=True, timeout=90)


def test_the_time_of_day_returns_and_the_monotonic_clock_does_not():
    day_lead = time.time() - real_time()
    for _ in range(2):
        with skipping(60), rehome.Cluster():
            time.sleep(60)
            assert time.time() - real_time() - day_lead > 30
        assert time.time() - real_time() == pytest.approx(day_lead, abs=1)
        with real_speed():
            assert not threading.Event().wait(0.05)


def test_nothing_is_skipped_while_the_test_waits_without_a_timeout(cluster):
    with real_speed():
        (timer := threading.Timer(0.5, int)).start()
        timer.join()


def test_nothing_is_skipped_in_a_debugger(pytester):
    pytester.makepyfile("""
import time
from pathlib import Path

def test_it(cluster):
    breakpoint()
    began = float(Path("/proc/uptime").read_text().split()[0])
    time.sleep(1)
    assert float(Path("/proc/uptime").read_text().split()[0]) - began > 0.9
""")
    pytester.run(sys.executable, "-m", "pytest", *PLUGIN, stdin=b"continue\n").assert_outcomes(1)


def test_a_skip_overtakes_no_child_process_and_no_server():
    with subprocess.Popen([sys.executable, "-c", SLOW_SERVER], stdout=subprocess.PIPE) as server:
        address = ("127.0.0.1", int(server.stdout.readline()))
        with socket.create_connection(address, 20) as connection, rehome.Cluster():
            connection.sendall(b"query")
            assert connection.recv(100) == b"query"
            subprocess.run(["sleep", "0.3"], timeout=20)
            with skipping(60):
                time.sleep(60)


def test_an_alarm_from_before_the_cluster_keeps_real_time():
    script = """
import rehome, signal, time
for _ in range(2):
    signal.alarm(90)  # as pytest-timeout does
    with rehome.Cluster():
        time.sleep(100)
"""
    subprocess.run([sys.executable, "-c", script], check=True)


def test_a_second_cluster_keeps_real_time(cluster):
    with rehome.Cluster() as second:
        second.connect("ivr", "ivr")
        with real_speed():
            time.sleep(0.5)
        began = real_time()
        second.advance(1)
        assert real_time() - began > 0.9
    with skipping(60):
        time.sleep(60)


def test_the_default_deadline_grows_but_a_given_one_does_not(cluster):
    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6001")
    cluster.freeze("ccm1")
    with pytest.raises(rehome.Timeout, match="within 30 s"):
        line.wait_for(ev.LineInService, timeout=30)
    cluster.phone("1001").wait_for_node("ccm2")
    with pytest.raises(rehome.Timeout, match=r"within \d{3,} s"):
        line.wait_for(ev.NewCall)


def test_a_verdict_says_that_it_used_speed(pytester):
    pytester.makepyfile("""
import pytest

@pytest.mark.rehome(speed=2)
def test_it(cluster): pass
""")
    result = pytester.runpytest(*PLUGIN)
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines(["  note: with speed 2, the timers were shorter than CUCM's"])
