"""The event queue, fed by a scripted bridge."""
import json
import random
import re
import socket
import subprocess
import sys
from typing import get_args

import pytest
import rehome
from rehome import _session, events as ev
from rehome._channel import Channel
from rehome._schema import EVENTS
from rehome._source import EventSource


class Script(EventSource):
    def __init__(self):
        ours, self.bridge = socket.socketpair()
        super().__init__(_session.Session(Channel(ours), 30))

    def emit(self, event, **fields):
        self.bridge.sendall(json.dumps({"event": event, **fields}).encode() + b"\n")


@pytest.fixture
def source():
    script = Script()
    with script.bridge:
        yield script
    script._session.close()


@pytest.mark.parametrize("seed", range(5))
def test_each_event_is_read_once_in_any_order_and_fragmentation(source, seed):
    rng = random.Random(seed)
    digits = [rng.choice('12#"\né') for _ in range(100)]
    stream = "".join(json.dumps({"event": "Dtmf", "digits": d}, ensure_ascii=False) + "\n"
                     for d in digits).encode()
    while stream:
        stream = stream[source.bridge.send(stream[:rng.randint(1, 60)]):]
    for digit in rng.sample(digits, len(digits)):
        oldest = digits.index(digit)
        assert source.wait_for(ev.Dtmf, digits=digit).sequence == oldest + 1
        digits[oldest] = None
    assert source.drain() == []


def test_a_timeout_says_what_was_expected_and_what_arrived(source):
    source.emit("LineInService", dn="6001", node="ccm1")
    source.emit("LineOutOfService", dn="6001")
    lost = source.wait_for(ev.LineOutOfService)
    with pytest.raises(TimeoutError) as error:
        source.wait_for(ev.LineInService, dn="6001", after=lost, timeout=0)
    assert str(error.value).endswith("expected LineInService(dn='6001') within 0 s\n"
                                     "The latest events were:\n"
                                     "  LineInService(dn='6001', node='ccm1')\n"
                                     "  LineOutOfService(dn='6001')  (already read)")


@pytest.mark.parametrize("kind, fields, message", [
    ("LineInServce", {}, "did you mean 'LineInService'"),
    (ev.NewCall, {"caling": "1001"}, "did you mean 'calling'"),
    (ev.NewCall, {"state": "connected"}, "did you mean 'CONNECTED'"),
    (ev.DeviceInService, {"cause": "DEVICE_FAILURE"}, "no DeviceInService field 'cause'"),
    (ev.NewCall, {"dn": 6001}, "must be of type str"),
])
def test_a_pattern_that_cannot_match_is_rejected(source, kind, fields, message):
    with pytest.raises((ValueError, TypeError), match=message):
        source.wait_for(kind, **fields)


def test_the_queue_is_bounded_and_ends_with_the_provider(source, monkeypatch):
    monkeypatch.setattr(_session, "UNREAD_MAX", 3)
    for number in "1234":
        source.emit("LineForward", number=number, future_field=1)
    source.emit("FutureEvent")
    source.emit("ProviderClosed")
    source.wait_for(ev.ProviderClosed)
    assert [event.number for event in source.events()] == ["3", "4"]


def test_a_silent_or_garbled_bridge_is_an_error(source):
    with pytest.raises(rehome.Timeout, match="CallHold: no response"):
        source._session.request("CallHold", timeout=0.01)
    source.bridge.sendall(b"[\n")
    with pytest.raises(rehome.BridgeError, match="unexpected output"):
        source.wait_for(ev.NewCall)


def test_events_and_codes_are_those_of_libcti(root):
    subprocess.run([sys.executable, root / "scripts/python-events", "--check"], check=True)
    table = (root / "common/msg/cti_event.def").read_text()
    names = set(re.findall(r"^CTI_\w*EVENT\((\w+)", table, re.M))
    assert names == {name for name, kind in EVENTS.items() if not kind.__subclasses__()}
    header = (root / "ctimanager/client/cti.h").read_text()
    for enum, literal in (("cti_call_state", ev.CallState), ("cti_out_of_service_cause", ev.Cause)):
        body = re.search(rf"enum {enum} {{(.*?)}}", header, re.S)[1]
        assert set(re.findall(r"CTI_(\w+) =", body)) == set(get_args(literal)) - {""}
