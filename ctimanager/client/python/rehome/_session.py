"""The connection behind a provider: its reader thread, pending requests and open objects."""
from __future__ import annotations

import threading
import time
from collections import deque
from dataclasses import dataclass
from typing import Any, Callable
from weakref import WeakValueDictionary

from . import events
from ._channel import Channel, Message
from ._inbox import Inbox, Received
from ._inspection import Inspection
from ._schema import EVENTS, Pattern, decode
from ._source import EventSource
from ._test import current
from .call import Call
from .device import Device, Line
from .errors import BridgeError, InvalidRequest, LoginError, RequestError, Timeout, Unreachable

__tracebackhide__ = True  # for pytest

UNREAD_MAX = 100_000


@dataclass
class _Pending:
    name: str
    convert: Callable[[Message], object]
    result: object = None
    done: bool = False


class Session:
    """`changed` guards all state, including that of the devices, lines and calls."""

    def __init__(self, channel: Channel, timeout: float, *, read_only: bool = False) -> None:
        self.timeout = timeout
        self.cluster = ""  # the name of the Cluster that has made it, if any
        self.changed = threading.Condition()
        self.history: deque[Received] = deque(maxlen=1000)  # for error messages
        self.inbox = Inbox()
        self.inspection = Inspection(self.inbox)
        self.sequence = 0
        self.ended = ""  # why no more events will arrive
        self.closed = False  # the end was not a failure of the bridge
        self.node = ""
        self.known: dict[str, events.DeviceInfo] = {}  # by upper-case name, like `devices`
        self.devices: dict[str, Device] = {}
        self.owners: dict[str, set[str]] = {}  # the known devices that have each number
        self.lines: dict[str, Line] = {}
        # Weak, because an event such as LineTransferEnded can name a call that has ended.
        self._calls: WeakValueDictionary[str, Call] = WeakValueDictionary()
        self._channel = channel
        self._read_only = read_only
        self._pending: dict[int, _Pending] = {}
        self._reader = threading.Thread(target=self._read, name="rehome-reader", daemon=True)
        self._reader.start()

    def request(self, name: str, convert: Callable[[Message], object] = dict,
                timeout: float | None = None, **fields: object) -> Any:
        """Returns `convert(response)`, which runs before any later event is handled."""
        if self._read_only:
            raise InvalidRequest(f"{name}: the call belongs to a spawned program")
        timeout = current.limit(self.timeout if timeout is None else timeout)
        pending = _Pending(name, convert)
        with self._channel.sending:
            # The id is the line number, which the bridge reports even if it cannot parse the line.
            number = self._channel.sent + 1
            if not self.ended:
                self._pending[number] = pending
                self._channel.send({"request": name, "id": number, **fields}, timeout)
        with self.changed:
            if not self.changed.wait_for(lambda: pending.done or self.ended, timeout):
                raise Timeout(f"{name}: no response within {timeout:g} s")
        if not pending.done:
            raise BridgeError(f"{name}: {self.ended}")
        if isinstance(pending.result, Exception):
            self.inspection.failed(pending.result)
            raise pending.result
        return pending.result

    def close(self) -> None:
        self._end("the connection is closed", closed=True)
        self._channel.interrupt()
        self._reader.join()

    def call(self, handle: str, line: Line | None = None) -> Call:
        """Finds or creates a call. A line that was closed and opened again gets new calls."""
        call = self._calls.get(handle)
        if call is None or (line and call._line is not line):
            call = self._calls[handle] = Call(self, handle, line)
        return call

    def learn(self, devices: list[events.DeviceInfo]) -> None:
        with self.changed:
            for info in devices:
                self._unlearn(info.name)
                self.known[info.name.upper()] = info
                for line in info.lines:
                    self.owners.setdefault(line.dn, set()).add(info.name)

    def _unlearn(self, name: str) -> None:
        if info := self.known.pop(name.upper(), None):
            for line in info.lines:
                self.owners[line.dn].discard(info.name)

    def _end(self, reason: str, *, closed: bool = False) -> None:
        with self.changed:
            if not self.ended:
                self.ended, self.closed, self.node = reason, closed, ""
                for device in list(self.devices.values()):
                    device._forget()
            self.changed.notify_all()

    def _read(self) -> None:
        try:
            for message in self._channel.messages:
                if message.get("event") == "Inspect":
                    self._reply_to_inspection()
                    continue
                with self.changed:
                    self._receive(message)
                    self.changed.notify_all()
        except Exception as error:
            self._end(str(error) if isinstance(error, BridgeError)
                      else f"unexpected output from the bridge: {error!r}")
        self._end(self._channel.finish())

    def _reply_to_inspection(self) -> None:
        with self.changed:
            reply = self.inspection.reply()
        with self._channel.sending:
            self._channel.send(reply, self.timeout)

    def _receive(self, message: Message) -> None:
        name = message["event"]
        if name == "Error":
            self._complete(message["line"], InvalidRequest(message["text"]))
        elif name == "ProviderUnreachable":
            self._complete(message.get("open_id", 1),
                           Unreachable(message["text"].replace("; trying again", "")))
        elif name == "Response" and message.get("id") in self._pending:
            pending = self._pending[message["id"]]
            refusal = LoginError if pending.name == "ProviderOpen" else RequestError
            self._complete(message["id"], pending.convert(message) if message["result"] == "OK"
                           else refusal(pending.name, message["result"], message.get("text", "")))
        elif name in EVENTS:  # a newer bridge may have more
            self._deliver(EVENTS[name], message)

    def _complete(self, number: int, result: object) -> None:
        if pending := self._pending.pop(number, None):
            pending.result, pending.done = result, True

    def _deliver(self, kind: type[events.Event], message: Message) -> None:
        self.sequence = message["sequence"] = self.sequence + 1
        line = self.lines.get(message.get("line_handle", ""))
        if kind in (events.NewCall, events.ExistingCall):
            self.call(message["call"], line)
        event = decode(kind, message, self.call)
        call = event.call if isinstance(event, events.CallEvent) else None
        line = line or (call._line if call else None)
        name = event.device if isinstance(event, events.DeviceEvent) else ""
        device = self.devices.get(name.upper())
        sources: list[EventSource] = [source for source in (call, line, device) if source]
        for source in sources:
            source._update(event)
        received = Received(event, [self.inbox, *(source._inbox for source in sources)],
                            time.monotonic())
        received.post()
        self.history.append(received)
        if len(self.inbox) > UNREAD_MAX:
            self.inbox.take(Pattern(events.Event, {}))
        self._update_provider(event)

    def _update_provider(self, event: events.Event) -> None:
        if isinstance(event, events.ProviderInService):
            self.node = event.node
        elif isinstance(event, events.ProviderOutOfService):
            self.node = ""
        elif isinstance(event, events.ProviderDeviceConfigurationChanged):
            self._unlearn(event.device)
            self.learn(event.devices)
            if event.devices and (device := self.devices.get(event.device.upper())):
                device.numbers = [line.dn for line in event.devices[0].lines]
        elif isinstance(event, events.ProviderClosed) and not self._read_only:
            self._end("the provider was closed" + (event.text and f": {event.text}"), closed=True)
