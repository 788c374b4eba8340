"""A login to the cluster."""
from __future__ import annotations

import enum
import os
import re
import sys
from contextlib import suppress
from typing import Any, Sequence

from ._channel import Channel, ProcessChannel
from ._command import DEFAULT_TIMEOUT, command_line, variable
from ._relay import open_bridge
from ._schema import decode
from ._session import Session
from ._source import EventSource
from .device import Device, Line, Registration, media_fields, plain_number
from .errors import Error, InvalidRequest, Timeout
from .events import DeviceInfo, DeviceInService, ProviderInService

__tracebackhide__ = True  # for pytest

CLOSE_TIMEOUT = 2.0
OPEN_TIMEOUT = 200  # the default of ProviderOpenRequestTimeout
REGISTRATIONS: dict[str, Registration] = {"port": "static", "route_point": "none"}


class Capability(enum.IntFlag):
    RECEIVE_SRTP_KEYS = 1
    CONTROL_ALL_DEVICES = 16
    MODIFY_CALLING_NUMBER = 32
    MONITOR_PARK = 64
    AUTO_PICKUP = 128


def connect(user: str | None = None, password: str | None = None,
            ctimanagers: str | Sequence[str] | None = None, *, cluster: str | None = None,
            timeout: float = DEFAULT_TIMEOUT, relay: str | None = None,
            cert_file: object = None, **options: str | int | bool) -> Provider:
    """Logs in to a running cluster and returns a provider that is in service.

    The first three arguments default to REHOME_USER, REHOME_PASSWORD and REHOME_CTIMANAGERS.
    Without `cluster`, `relay` defaults to REHOME_RELAY and `cert_file` to REHOME_CERT_FILE.
    `options` are further fields of the ProviderOpen request, such as `heartbeat_s`.
    """
    user = _setting("user") if user is None else user
    password = _setting("password") if password is None else password
    hosts = host_list(_setting("ctimanagers") if ctimanagers is None else ctimanagers)
    join = variable("REHOME_TOKEN") if relay in (None, variable("REHOME_RELAY")) else ""
    relay = variable("REHOME_RELAY") if relay is None and cluster is None else relay
    if cluster is not None if relay else cert_file:
        raise InvalidRequest("cluster= needs a local cluster, and cert_file= needs a relay")
    channel = (open_bridge(relay, cert_file, name=_name(), join=join) if relay else
               ProcessChannel(command_line("app-bridge", cluster=cluster, ctimanager=hosts[0])))
    return Provider(channel, timeout, user, password=password, ctimanagers=hosts, **options)


def _name() -> str:
    """Defaults to that of the script or package, because a drill takes NAME-2 as part of NAME."""
    found = re.search(r"(?:^|[/\\])(\w[\w.-]{0,31}?)(?:[/\\]__main__)?(?:\.py)?$",
                      "".join(sys.argv[:1]), re.ASCII)
    return variable("REHOME_APP") or (found[1] if found else "")


def _setting(name: str) -> str:
    if (key := f"REHOME_{name.upper()}") not in os.environ:
        raise InvalidRequest(f"connect() needs the argument {name}, or {key} must be set")
    return os.environ[key].rstrip("\r")  # from a file with CRLF line ends


def host_list(hosts: str | Sequence[str]) -> list[str]:
    names = hosts.replace(",", " ").split() if isinstance(hosts, str) else list(hosts)
    if not names:
        raise InvalidRequest('ctimanagers is empty; give nodes, such as ["ccm1", "ccm2"]')
    return names


class Provider(EventSource):
    """Returned by `connect()` and `Cluster.connect()`. It can be used from any thread."""

    def __init__(self, channel: Channel, timeout: float, user: str, **fields: Any) -> None:
        super().__init__(Session(channel, timeout))
        self.user = user
        fields.setdefault("extended", True)
        try:
            # A slow open is not an error, and the bridge reports a CTIManager that is silent.
            limit = fields.get("open_timeout_s")
            timeout += limit if isinstance(limit, int) and limit > 0 else OPEN_TIMEOUT
            self._session.request("ProviderOpen", timeout=timeout, user=user, **fields)
            self.wait_for(ProviderInService, timeout=timeout)
        except BaseException:
            self.close()
            raise

    def __repr__(self) -> str:
        return f"<Provider {self.user}>"

    def __enter__(self) -> Provider:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    @property
    def node(self) -> str:
        """The node of its CTIManager; empty while out of service."""
        return self._session.node

    @property
    def in_service(self) -> bool:
        return bool(self.node)

    def devices(self) -> list[DeviceInfo]:
        """Returns the user's controlled devices."""
        found: list[DeviceInfo] = []
        while True:
            page = self._request("ProviderGetDeviceInfo", after=found[-1].name if found else None)
            found += self._learn(page)
            if not page.get("more"):
                return found

    def open_device(self, name: str, registration: Registration | None = None, *,
                    ip: str | None = None, port: int | None = None,
                    codecs: Sequence[int] | None = None, wait: bool = True) -> Device:
        """Opens a device and waits until it is in service.

        By default a CTI port gets static media, a route point no media, and a phone is watched.
        """
        unlisted = False
        if registration is None:
            if name.upper() not in self._session.known:
                self.devices()
            info = self._session.known.get(name.upper())
            unlisted = info is None
            registration = REGISTRATIONS.get(info.kind, "watch") if info else "watch"
        device: Device = self._request(
            "DeviceOpen", convert=lambda response: Device(self._session, name, response),
            device=name, **media_fields(registration, ip, port, codecs))
        try:
            if wait:
                device._wait_in_service(DeviceInService)
        except Timeout as error:
            if not unlisted:
                raise
            raise Timeout(f"{error}\n{name} is only watched, because devices() does not list it. "
                          "To register it, call acquire() first or pass a registration.") from None
        return device

    def open_line(self, dn: str, *, auto_accept: bool = False, wait: bool = True) -> Line:
        """Opens the line with this number and, if necessary, its device."""
        dn = plain_number(dn)
        if not self._session.owners.get(dn):
            self.devices()
        owners = sorted(self._session.owners.get(dn, ()))
        if not owners:
            raise InvalidRequest(f"no device of user {self.user} has the number {dn!r}; "
                                 "devices() lists the devices and their lines")
        if len(owners) > 1:
            raise InvalidRequest(f"{dn} is on {' and '.join(owners)}; choose one with "
                                 f"open_device(NAME).open_line({dn!r})")
        device = (self._session.devices.get(owners[0].upper())
                  or self.open_device(owners[0], wait=wait))
        return device.open_line(dn, auto_accept=auto_accept, wait=wait)

    def acquire(self, device: str) -> DeviceInfo:
        """Takes control of any device. This needs `Capability.CONTROL_ALL_DEVICES`."""
        return self._learn(self._request("ProviderDeviceAcquire", device=device))[0]

    def deacquire(self, device: str) -> None:
        self._request("ProviderDeviceDeAcquire", device=device)

    def capabilities(self) -> Capability:
        return Capability(self._request("ProviderGetCapabilities").get("capabilities", 0))

    def directory(self, text: str = "") -> list[tuple[str, str]]:
        """Returns the names and numbers of the first 50 people who match."""
        found = self._request("ProviderGetDirectory", text=text)
        return list(zip(found.get("names", ()), found.get("numbers", ())))

    def set_event_filter(self, *, park_monitoring: bool = False,
                         key_material: bool = False) -> None:
        self._request("ProviderChangeEventFilter", park_monitoring=park_monitoring,
                      key_material=key_material)

    def close(self) -> None:
        """Logs out and stops the bridge. It never raises an error, and can be repeated."""
        with suppress(Error):
            self._request("ProviderClose", timeout=CLOSE_TIMEOUT)
        self._session.close()

    def _request(self, name: str, **fields: Any) -> Any:
        return self._session.request(name, provider=1, **fields)  # each has its own bridge

    def _learn(self, response: dict[str, Any]) -> list[DeviceInfo]:
        found: list[DeviceInfo] = decode(list[DeviceInfo], response.get("devices"), str)
        self._session.learn(found)
        return found
