"""Providers, devices, lines and calls against real clusters."""
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import rehome
from rehome import events as ev


def incoming(cluster, line, caller):
    cluster.phone(caller).call(line.dn)
    call = line.wait_for_call()
    call.answer()
    call.wait_for_state("CONNECTED")
    return call


def answered(cluster, call, by):
    cluster.phone(by).answer()
    call.wait_for_state("CONNECTED")
    return call


def test_devices_media_and_basic_calls(cluster):
    provider = cluster.connect("ivr", "ivr")
    kinds = {info.lines[0].dn: info.kind for info in provider.devices()}
    assert (kinds["1001"], kinds["5000"], kinds["6001"]) == ("phone", "route_point", "port")
    point, caller = provider.open_line("5000"), provider.open_line("6002")
    device = provider.open_device("CTIP_6001", "watch", wait=False)
    device.register("dynamic")
    line = device.open_line()
    line.set_auto_accept(True)

    outgoing = caller.call()
    outgoing.dial("5000")
    point.wait_for_call().redirect("6001", css="address")
    call = line.wait_for_call()
    call.wait_for_state("ACCEPTED")
    call.answer()
    call.wait_for(ev.DeviceCallOpenLogicalChannel)
    call.set_rtp("127.0.0.1", 24002)
    assert outgoing.wait_for(ev.StartTransmission).port == 24002
    call.detect_dtmf()
    outgoing.play_dtmf("7")
    assert provider.wait_for("Dtmf", call=call).digits == "7"
    outgoing.hold()
    outgoing.wait_for_state("ONHOLD")
    outgoing.retrieve()
    outgoing.wait_for_state("CONNECTED")
    assert (line.calls, call.line, call.calling) == ([call], line, "6002")
    call.disconnect()
    call.wait_for(ev.CallClosed)
    assert (line.calls, call.state) == ([], "IDLE")

    line.set_message_waiting("1003", True)
    with pytest.raises(rehome.RequestError):
        line.set_message_waiting("4999", True)
    line.set_forward("1003")
    line.wait_for(ev.LineForward, number="1003")
    assert (line.get_forward(), caller.get_forward()) == ("1003", None)
    line.close()
    assert device.in_service and not line.in_service and not device.lines
    device.close()
    assert not device.in_service
    phone = provider.open_device("SEP000000000001")
    assert b"CiscoIPPhone" in phone.send_data(b"<CiscoIPPhoneText></CiscoIPPhoneText>")


@pytest.mark.parametrize("direct", [False, pytest.param(True, marks=pytest.mark.stress)])
def test_transfer_and_conference(cluster, direct):
    provider = cluster.connect("ivr", "ivr")
    line, other = provider.open_line("6001"), provider.open_line("6002")
    call, conference = incoming(cluster, line, "1002"), incoming(cluster, other, "1004")
    if direct:
        call.hold()
        call.direct_transfer(answered(cluster, line.call("1003"), "1003"))
        conference.hold()
        conference.join(answered(cluster, other.call("1005"), "1005"))
    else:
        call.complete_transfer(answered(cluster, call.setup_transfer("1003"), "1003"))
        answered(cluster, conference.setup_conference("1005"), "1005")
        assert other.wait_for(ev.CallInfo, consult_of=conference).outgoing
        conference.complete_conference()
    assert call.wait_for(ev.LineTransferEnded).result == ""
    while len(members := conference.wait_for(ev.CallInfo).members) < 3:
        pass
    assert sorted(party.dn for party in members) == ["1004", "1005", "6002"]


@pytest.mark.rehome("park-and-pickup")
def test_super_provider_park_pickup_and_sip_phones(cluster, monkeypatch):
    watcher, provider = cluster.connect("watch", "watch"), cluster.connect("all", "all")
    watcher.set_event_filter(park_monitoring=True)
    assert rehome.Capability.CONTROL_ALL_DEVICES in provider.capabilities()
    assert provider.acquire("SEP000000000001").lines[0].dn == "1001"
    assert provider.directory("nobody") == []
    line = provider.open_line("1001")
    cluster.phone("2001").call("1002")
    cluster.phone("1002").wait_for_state("RINGING")
    call = line.pickup()
    call.wait_for_state("ACCEPTED")
    call.answer()
    call.wait_for_state("CONNECTED")
    assert call.park() == watcher.wait_for(ev.LineParkStatus, park_status="CALLPARK").dn == "7701"
    call = line.unpark("7701")
    call.wait_for_state("CONNECTED")
    call.blind_transfer("4001")
    sip = cluster.phone("4001")
    for press, state in ((sip.answer, "CONNECTED"), (sip.hold, "ONHOLD"),
                         (sip.resume, "CONNECTED"), (sip.hangup, "IDLE")):
        press()
        sip.wait_for_state(state)
    provider.deacquire("SEP000000000001")
    provider.acquire("CTIP_6002")
    assert provider.open_device("CTIP_6002").in_service
    # Nobody registers the other port, so there is no need to wait for the real timeout.
    monkeypatch.setattr(rehome.Device, "_wait_in_service",
                        lambda device, kind: device.wait_for(kind, timeout=0))
    with pytest.raises(rehome.Timeout, match=r"only watched.*acquire\(\) first"):
        provider.open_device("CTIP_7001")
    line.device.wait_for(ev.DeviceClosed)
    assert not line.in_service


def test_ctf_08_calls_survive_a_failover_unless_they_ended_meanwhile(cluster):
    provider = cluster.connect("ivr", "ivr", "ccm3,ccm2")
    kept = incoming(cluster, provider.open_line("6001"), "1002")
    lost = incoming(cluster, provider.open_line("6002"), "1003")
    cluster.freeze(provider)
    cluster.kill("ccm3")
    cluster.phone("1003").hangup()
    cluster.phone("1003").wait_for_state("IDLE")
    cluster.thaw(provider)
    assert provider.wait_for(ev.ExistingCall, state="CONNECTED").call is kept
    lost.wait_for_state("IDLE")
    assert provider.node == "ccm2"
    kept.disconnect()
    cluster.phone("1002").wait_for_state("IDLE")


def test_failures_are_typed_and_never_hang(cluster, monkeypatch):
    with pytest.raises(rehome.LoginError) as refusal:
        rehome.connect("ivr", "wrong", "ccm1")
    assert refusal.value.code == "DIRECTORY_LOGIN_FAILED"
    with pytest.raises(rehome.BridgeError, match="no cluster 'absent'"):
        rehome.connect("ivr", "ivr", "ccm1", cluster="absent")
    with pytest.raises(rehome.InvalidRequest, match="heartbeat_s"):
        cluster.connect("ivr", "ivr", hartbeat=5)
    cluster.kill("ccm3")
    with pytest.raises(rehome.Unreachable, match="ccm3"):
        cluster.connect("ivr", "ivr", ["ccm3"])

    provider = cluster.connect("ivr", "ivr")
    line = provider.open_line("6001")
    with pytest.raises(rehome.RequestError, match="ACCESS_TO_DEVICE_DENIED"):
        provider.open_device("SEP000000000002")
    with pytest.raises(rehome.InvalidRequest, match="no device of user ivr has the number"):
        provider.open_line("1002")
    for number in (1002, "1" * 70000, "\0", "\udc80"):
        with pytest.raises(rehome.InvalidRequest):
            line.call(number)
    with pytest.raises(ValueError, match="never receives"):
        line.wait_for(ev.ProviderInService)

    cluster.freeze(provider)
    with ThreadPoolExecutor() as pool:
        blocked = [pool.submit(line.get_forward), pool.submit(line.wait_for_call),
                   pool.submit(list, provider.events())]
        cluster.kill(provider)
        assert [type(future.exception()) for future in blocked] == [rehome.BridgeError] * 3
    assert not provider.in_service and not line.in_service

    monkeypatch.setenv("PATH", "/nonexistent")
    with pytest.raises(rehome.CommandError, match="not in PATH"):
        rehome.connect("ivr", "ivr", "ccm1")


def test_every_bridge_request_has_a_method(root):
    table = (root / "sim/tools/bridge/request.c").read_text()
    requests = re.findall(r'\{ ("(?:Provider|Device|Line|Call)\w+"),', table)
    package = "".join(file.read_text() for file in Path(rehome.__file__).parent.glob("*.py"))
    assert len(requests) > 30 and [name for name in requests if name not in package] == []


@pytest.mark.rehome("e164.lua")
def test_e164_lines_open_by_either_spelling(cluster: rehome.Cluster) -> None:
    provider = cluster.connect("ivr", "ivr")
    caller, called = provider.open_line("+14085550101"), provider.open_line("\\+14085550102")
    assert (caller.dn, called.dn) == ("+14085550101", "+14085550102")
    caller.call(called.dn)
    assert called.wait_for_call().calling == "+14085550101"


def test_ovl_06_a_provider_may_take_longer_to_open_than_the_timeout(tmp_path):
    topology = tmp_path / "slow.lua"
    topology.write_text("""return {
        nodes = { "ccm1" }, groups = { all = { "ccm1" } }, pools = { all = "all" },
        users = { ivr = { password = "ivr", groups = { "Standard CTI Enabled" } } },
        parameters = { ["Provider Open Time"] = 300 } }""")
    with rehome.Cluster(topology, timeout=0.01) as cluster:
        assert cluster.connect("ivr", "ivr").node == "ccm1"


@pytest.mark.rehome("hot-desks")
def test_exm_20_a_login_changes_the_lines_of_an_open_phone(cluster: rehome.Cluster) -> None:
    cluster.run("join-group", "bob", "Standard CTI Enabled")
    cluster.run("associate", "bob", "SEP000000000001")
    provider = cluster.connect("bob", "bob")
    old = provider.open_line("1001")
    cluster.run("phone", "1001", "login", "alice")
    change = provider.wait_for(ev.ProviderDeviceConfigurationChanged, change="changed")
    assert change.devices[0].login_user == "alice"
    old.wait_for(ev.LineClosed)
    assert old.device.numbers == ["2001", "2100"]
    incoming(cluster, provider.open_line("2001"), "1009")
