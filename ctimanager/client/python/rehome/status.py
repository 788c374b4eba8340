"""The result of `Cluster.status()`. Each object is also the dict of `rehome status --json`."""
from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any, Dict, Literal, get_args, get_origin, get_type_hints

from ._schema import check_choice

_fields = lru_cache(maxsize=None)(get_type_hints)


class _Record(Dict[str, Any]):
    """An annotated attribute reads the key of its name, without a trailing underscore. If the
    cluster has omitted a list, the attribute is empty."""

    def __init__(self, members: dict[str, Any]) -> None:
        super().__init__(members)
        for name, kind in _fields(type(self)).items():
            element: Any = (get_args(kind) or [None])[0]  # of a list or an Optional
            if self.get(name) is not None and element in _Record.__subclasses__():
                self[name] = ([element(each) for each in self[name]] if get_origin(kind) is list
                              else element(self[name]))

    if not TYPE_CHECKING:  # so that a type checker reports a misspelled attribute
        def __getattr__(self, name: str) -> object:
            kind = _fields(type(self)).get(name)
            if kind is None:
                raise AttributeError(f"{type(self).__name__} has no attribute {name!r}; "
                                     f"it has {', '.join(_fields(type(self)))}")
            return self.get(name.rstrip("_"), [] if get_origin(kind) is list else None)


class ProgramStatus(_Record):
    name: str
    state: Literal["down", "starting", "ready", "frozen"]
    pid: int
    end: str
    active: bool
    power: Literal["on", "off", "booting"]


class LinkStatus(_Record):
    from_: str
    to: str
    in_service: bool
    cut: bool
    reason: str


class CallStatus(_Record):
    call: str
    state: str
    line: str
    party: str
    gci: str


class Registration(_Record):
    """A device as one CallManager sees it."""

    node: str
    state: str
    calls: list[CallStatus]


class DeviceStatus(_Record):
    name: str
    kind: Literal["phone", "port", "route point"]
    number: str
    at: list[Registration]
    last_known: list[Registration]  # at CallManagers that do not answer


class ProviderStatus(_Record):
    user: str
    state: str


class SiteStatus(_Record):
    name: str
    wan: str
    flapping: bool
    nodes: list[str]
    pools: list[str]
    router: str  # None if the site has no SRST router


class TrunkStatus(_Record):
    """A trunk or gateway."""

    name: str
    service: str
    transport: str


class RouteListStatus(_Record):
    name: str
    in_service: bool
    reason: str
    nodes: list[str]


class Status(_Record):
    speed: int
    realistic: bool
    nodes: list[str]
    programs: list[ProgramStatus]
    links: list[LinkStatus]
    devices: list[DeviceStatus]
    providers: list[ProviderStatus]
    sites: list[SiteStatus]
    trunks: list[TrunkStatus]
    route_lists: list[RouteListStatus]

    def program(self, name: str) -> ProgramStatus:
        """Returns a program such as "ccm1:callmanager", or raises ValueError."""
        programs = {program.name: program for program in self.programs}
        check_choice("program", name, list(programs))
        return programs[name]

    def device(self, name: str) -> DeviceStatus:
        """Returns the device with this name or first number, or raises ValueError."""
        found = [each for each in self.devices if name.upper() in (each.name.upper(), each.number)]
        if len(found) != 1:
            raise ValueError(f"{len(found)} devices have the name or number {name!r}; "
                             "gateways and trunks are in `trunks`")
        return found[0]
