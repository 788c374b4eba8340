"""The CTI events, with the names and fields of `rehome app-bridge`.

`rehome reference events` describes them. A field that does not apply is empty, zero or false.
"""
from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import TYPE_CHECKING, Literal, Optional

if TYPE_CHECKING:
    from .call import Call

CallState = Literal["IDLE", "OFFERING", "ACCEPTED", "DIALTONE", "DIALING", "PROCEEDING", "RINGBACK",
                    "CONNECTED", "ONHOLD", "BUSY", "REORDER", "DISCONNECTED", "UNKNOWN_CALL_STATE"]
Cause = Literal["", "CALLMANAGER_FAILURE", "REHOME_TO_HIGHER_PRIORITY_CM",
                "NOCALLMANAGER_AVAILABLE", "DEVICE_FAILURE", "DEVICE_UNREGISTERED",
                "REHOMING_FAILURE", "CTIMANAGER_FAILURE", "DEVICE_RESTRICTED", "LINE_RESTRICTED"]


@dataclass
class Party:
    dn: str
    partition: str
    name: str
    kind: int = 0
    pilot: str = ""


@dataclass
class LineInfo:
    dn: str
    partition: str
    display: str
    label: str
    max_calls: int
    busy_trigger: int
    auto_answer: int
    pickup_group: str
    pickup_partition: str
    restricted: bool


@dataclass
class DeviceInfo:
    name: str
    kind: Literal["phone", "port", "route_point"]
    model: str
    model_number: int
    protocol: str
    restricted: bool
    lines: list[LineInfo]
    login_user: str = ""
    by_login: bool = False


@dataclass(repr=False)
class Event:
    """The base class. `sequence` counts the events in the order of their arrival."""
    sequence: int = field(repr=False)

    def __repr__(self) -> str:
        values = ((f.name, getattr(self, f.name)) for f in fields(self) if f.repr)
        return f"{type(self).__name__}({', '.join(f'{k}={v!r}' for k, v in values if v)})"


@dataclass(repr=False)
class DeviceEvent(Event):
    """Any event of a device, its lines or their calls."""
    device: str


@dataclass(repr=False)
class LineEvent(DeviceEvent):
    """Any event of a line or its calls."""
    dn: str


@dataclass(repr=False)
class CallEvent(LineEvent):
    """Any event of a call."""
    call: Call


@dataclass(repr=False)
class CallInfo(CallEvent):
    """Any event that carries the state and the parties of a call."""
    state: CallState
    calling: str
    called: str
    original_called: str
    last_redirecting: str
    calling_name: str
    called_name: str
    original_called_name: str
    last_redirecting_name: str
    calling_partition: str
    called_partition: str
    original_called_partition: str
    last_redirecting_partition: str
    calling_line: str
    called_line: str
    consult_of: Optional[Call]
    members: list[Party]
    outgoing: bool
    remote: bool
    call_cause: int
    reason: int
    global_call: str = field(repr=False)
    calling_kind: int = 0
    called_kind: int = 0
    original_called_kind: int = 0
    last_redirecting_kind: int = 0
    calling_pilot: str = ""
    called_pilot: str = ""
    passed_over: bool = False


@dataclass(repr=False)
class MediaEvent(CallEvent):
    """Any event of a media stream."""
    ip: str
    port: int
    codec: int
    encrypted: bool
    key: bytes = field(repr=False)
    salt: bytes = field(repr=False)
    rtp: bool = field(default=False, repr=False)
    event_payload: int = field(default=0, repr=False)


@dataclass(repr=False)
class FeatureEvent(CallEvent):
    """The start or end of a transfer or conference. `result` is empty unless it failed."""
    result: str
    text: str
    others: list[Call]


# scripts/python-events generates the rest of this file from common/msg/cti_event.def.


@dataclass(repr=False)
class ProviderOpenCompleted(Event):
    """The first login succeeded."""
    node: str


@dataclass(repr=False)
class ProviderInService(Event):
    """The provider is ready at the CTIManager on `node`."""
    node: str


@dataclass(repr=False)
class ProviderOutOfService(Event):
    """The CTIManager was lost. The bridge tries the next one."""
    node: str
    cause: Cause
    no_backup: bool


@dataclass(repr=False)
class ProviderClosed(Event):
    """The provider has ended. No events follow."""
    node: str
    result: str
    text: str


@dataclass(repr=False)
class ProviderDeviceConfigurationChanged(Event):
    """The user gained or lost a device, or its lines changed."""
    device: str
    change: Literal["created", "removed", "changed"]
    devices: list[DeviceInfo]


@dataclass(repr=False)
class ProviderUserChanged(Event):
    """The user's groups changed."""
    capabilities: int


@dataclass(repr=False)
class LineParkStatus(Event):
    """A call entered or left the park number `dn`."""
    node: str
    dn: str
    park_status: Literal["CALLPARK", "CALLUNPARK", "CALLPARKREMINDER"]
    global_call: str
    parked: str
    parked_by: str
    retrieved_by: str
    call_cause: int
    existing: bool


@dataclass(repr=False)
class DeviceInService(DeviceEvent):
    """The device is registered with the CallManager on `node`."""
    node: str
    ip: str


@dataclass(repr=False)
class DeviceOutOfService(DeviceEvent):
    """The device is unavailable, but stays open."""
    cause: Cause


@dataclass(repr=False)
class DeviceClosed(DeviceEvent):
    """The cluster closed the device. The application must open it again."""
    result: str
    text: str


@dataclass(repr=False)
class LineInService(LineEvent):
    """The line can be controlled."""
    node: str


@dataclass(repr=False)
class LineOutOfService(LineEvent):
    """The line is unavailable, but stays open."""
    cause: Cause


@dataclass(repr=False)
class LineClosed(LineEvent):
    """The cluster closed the line."""
    result: str
    text: str


class ExistingCall(CallInfo):
    """The call was in progress when the line was opened or reopened."""


class ExistingCallCompleted(LineEvent):
    """All existing calls have been reported."""


@dataclass(repr=False)
class CallObservationEnded(CallEvent):
    """The CTIManager was lost. The call continues unobserved."""
    cause: Cause


class NewCall(CallInfo):
    """An incoming or outgoing call appeared."""


class CallStateChanged(CallInfo):
    """The call entered `state`."""


class CallPartyInfoChanged(CallInfo):
    """The parties or conference members changed."""


class GlobalCallHandleChanged(CallInfo):
    """The call became part of another call."""


class CallClosed(CallInfo):
    """The call is over."""


class DeviceCallOpenLogicalChannel(MediaEvent):
    """Dynamic media: respond with `call.set_rtp()`."""


class StartReception(MediaEvent):
    """The device starts to receive at `ip` and `port`."""


class StopReception(MediaEvent):
    """The device stops receiving."""


class StartTransmission(MediaEvent):
    """The device starts to send to `ip` and `port`."""


class StopTransmission(MediaEvent):
    """The device stops sending."""


@dataclass(repr=False)
class Dtmf(CallEvent):
    """The other party sent digits."""
    digits: str


@dataclass(repr=False)
class LineForward(LineEvent):
    """Call Forward All changed."""
    number: str


class LineTransferStarted(FeatureEvent):
    """A transfer started."""


class LineTransferEnded(FeatureEvent):
    """The transfer succeeded or failed."""


class LineConferenceStarted(FeatureEvent):
    """Calls are being merged into a conference."""


class LineConferenceEnded(FeatureEvent):
    """Merging the calls succeeded or failed."""


@dataclass(repr=False)
class DeviceDataPassThroughEvent(DeviceEvent):
    """The phone sent data."""
    data: bytes
