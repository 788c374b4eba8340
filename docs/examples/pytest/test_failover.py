"""Failover tests. Run them with `pytest`.

Each test gets its own cluster or, with the variables of `rehome env`, a turn on a running one.
"""
import os
import sys
from pathlib import Path

import pytest
from rehome import Cluster
from rehome.events import LineInService, LineOutOfService, ProviderInService

pytestmark = pytest.mark.rehome("three-nodes")
PASSWORD = os.environ.get("REHOME_PASSWORD", "ivr").rstrip("\r")


def test_port_fails_over_and_returns(cluster: Cluster) -> None:
    provider = cluster.connect("ivr", PASSWORD)
    line = provider.open_line("6001")

    cluster.kill("ccm1:callmanager")
    line.wait_for(LineOutOfService, cause="CALLMANAGER_FAILURE")
    line.wait_for(LineInService, node="ccm2")

    caller = cluster.phone("1002")
    caller.wait_for_node("ccm2")
    caller.call("6001")
    call = line.wait_for_call()
    call.answer()
    caller.wait_for_state("CONNECTED")
    assert call.calling == "1002"
    call.disconnect()

    cluster.start("ccm1:callmanager")
    line.wait_for(LineInService, node="ccm1")


def test_program_survives_its_ctimanager(cluster: Cluster) -> None:
    app = cluster.spawn([sys.executable, Path(__file__).with_name("answer_calls.py")], user="ivr",
                        password=PASSWORD)
    app.wait_for(LineInService, dn="6001")

    cluster.kill("ccm1:ctimanager")
    app.wait_for(ProviderInService, node="ccm2")
    app.wait_for(LineInService, dn="6001")

    caller = cluster.phone("1002")
    caller.call("6001")
    caller.wait_for_state("CONNECTED")
    app.wait_for_output("answered 1002")
