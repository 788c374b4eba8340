"""Failover tests. Run them with `pytest`.

Each test gets its own cluster or, with the variables of `rehome env`, a turn on a running one.
"""
import os
import sys
from pathlib import Path

import pytest
from rehome import Cluster
from rehome.events import LineInService, ProviderInService

pytestmark = pytest.mark.rehome("three-nodes")
PASSWORD = os.environ.get("REHOME_PASSWORD", "ivr").rstrip("\r")


def test_port_fails_over_and_returns(cluster: Cluster) -> None:
    provider = cluster.connect("ivr", PASSWORD)
    line = provider.open_line("6001")

    call = cluster.talk("1001", "1002")

    cluster.kill("ccm1:callmanager")
    cluster.expect_failover(provider, "CTIP_6001", "ccm2")
    call.expect_preserved(within=1)
    cluster.phone("1003").wait_for_node("ccm2")
    cluster.talk("1003", line).hangup()

    cluster.start("ccm1:callmanager", no_wait=True)
    cluster.expect_failover(provider, "CTIP_6001", "ccm1")


def test_program_survives_its_ctimanager(cluster: Cluster) -> None:
    app = cluster.spawn([sys.executable, Path(__file__).with_name("answer_calls.py")], user="ivr",
                        password=PASSWORD)
    app.wait_for(LineInService, dn="6001")

    cluster.kill("ccm1:ctimanager")
    app.wait_for(ProviderInService, node="ccm2")
    app.wait_for(LineInService, dn="6001")

    cluster.talk("1002", "6001")
    app.wait_for_output("answered 1002")
