"""What real clients see of a power loss, and of a crash behind a cut."""
import select
import socket

import pytest
import rehome
from rehome import events as ev

PORTS = (2748, 5060, 8443)  # CTI, SIP and management


def programs(cluster):
    return {(p["power"], p["state"]) for p in cluster.status()["programs"] if p["node"] == 2}


def assert_silent(sockets, provider):
    with pytest.raises(rehome.Timeout):
        provider.wait_for(ev.ProviderOutOfService, timeout=0.3)
    assert select.select(sockets, [], [], 0)[0] == []


@pytest.mark.rehome("power.lua")
@pytest.mark.stress
def test_pwr_01_pwr_02_pwr_03_pwr_04_clients_hear_silence_until_the_node_has_booted(cluster):
    network = cluster.status()["address"]
    address = network + ".2"
    provider = cluster.connect("ivr", "ivr", ["ccm2", "ccm1"], retry_s=1)
    sockets = [socket.create_connection((address, port), 30) for port in PORTS]
    sockets[0].recv(64)  # ZeroMQ's greeting

    cluster.power_off("ccm2")
    assert programs(cluster) == {("off", "down")}
    sockets += [socket.create_connection((address, port), 30) for port in PORTS]
    for s in sockets:
        s.sendall(b"GET / HTTP/1.0\r\n\r\n")
    assert_silent(sockets, provider)

    cluster.start("ccm2", no_wait=True)
    provider.wait_for(ev.ProviderOutOfService)
    provider.wait_for(ev.ProviderInService, node="ccm1")
    for s in sockets:
        with s, pytest.raises(ConnectionResetError):
            s.recv(1)

    cluster.cut(provider, "ccm1")
    cluster.cut("ccm1", "outside")
    with socket.create_connection((network + ".1", 5060), 30) as sip:
        cluster.kill("ccm1")
        assert_silent([sip], provider)
        cluster.heal("ccm1", "outside")
        assert select.select([sip], [], [], 30)[0]
    cluster.heal(provider, "ccm1")
    provider.wait_for(ev.ProviderOutOfService)
    provider.wait_for(ev.ProviderInService, node="ccm2")
