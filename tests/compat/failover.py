"""A failover test that test_clients runs with each released Python package.

The package parses the text of `rehome up` and `rehome phone NAME show`, so this also takes an SCCP
and a SIP phone through their call states.
"""
import os

import rehome
from rehome.events import LineInService, LineOutOfService, ProviderInService

assert rehome.__file__.startswith(os.getcwd()), "not the released package"

with rehome.Cluster("office.lua", timeout=120) as cluster:
    provider = cluster.connect("ivr", "ivr", ["ccm2", "ccm1"])
    line = provider.open_line("6001")
    sccp, sip = cluster.phone("1002"), cluster.phone("1003")

    cluster.kill("ccm2")
    line.wait_for(LineOutOfService)
    provider.wait_for(ProviderInService, node="ccm1")
    line.wait_for(LineInService, node="ccm3")
    assert any("SDLLinkOOS" in alarm.values() for alarm in cluster.alarms())

    for phone in sccp, sip:
        phone.wait_for_node("ccm3")
        phone.call("6001")
        call = line.wait_for_call()
        assert call.calling == phone.name
        call.accept()
        phone.wait_for_state("RINGBACK")
        call.answer()
        phone.wait_for_state("CONNECTED")
        phone.hold()
        phone.wait_for_state("ONHOLD")
        phone.resume()
        phone.wait_for_state("CONNECTED")
        call.disconnect()
        phone.wait_for_state("IDLE")

        call = line.call(phone.name)
        phone.answer()
        call.wait_for_state("CONNECTED")
        phone.hangup()
        call.wait_for_state("IDLE")
        phone.wait_for_state("IDLE")

    # Since 0.3.0, the package has gateways and polls failover checks with `rehome why --check`.
    if hasattr(cluster, "talk"):
        cluster.expect_failover(provider, "PORT", "ccm3")
        cluster.gateway("hq-gw").wait_for_node("ccm1")
        preserved = cluster.talk("hq-gw", "5551003")
        dropped = cluster.talk("branch-gw", "5551002")
        cluster.kill("ccm1:callmanager")
        dropped.expect_dropped()
        preserved.expect_preserved(within=1)
