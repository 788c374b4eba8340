"""The keys and the display of a simulated phone."""
from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Literal, get_args

from ._check import check
from ._schema import check_choice
from .errors import CommandError, Timeout

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest

PhoneState = Literal["IDLE", "DIALING", "RINGBACK", "RINGING", "CONNECTED", "ONHOLD", "BUSY",
                     "REORDER", "REMOTE"]


class Phone:
    """A key press returns before the cluster has reacted to it. Use `wait_for_state`."""

    def __init__(self, cluster: Cluster, name: str, line: int | None) -> None:
        self.name = name
        self._cluster = cluster
        self._line = line

    def __repr__(self) -> str:
        return f"<Phone {self.name}>"

    def press(self, key: str, number: str | None = None) -> None:
        """Runs any command of `rehome help phone`, such as "park" or "transfer"."""
        self._cluster.run("phone", self.name, key, number, line=self._line)

    def call(self, number: str) -> None:
        self.press("call", number)

    def dial(self, digits: str) -> None:
        """Presses digit keys. During a call, they are sent as DTMF."""
        self.press("dial", digits)

    def answer(self, *, timeout: float | None = None) -> None:
        """Waits until the phone rings, and answers."""
        self.wait_for_state("RINGING", timeout=timeout)
        self.press("answer")

    def hangup(self) -> None:
        self.press("hangup")

    def hold(self) -> None:
        self.press("hold")

    def resume(self) -> None:
        self.press("resume")

    def login(self, user: str, profile: str | None = None) -> None:
        """Logs a user in with Extension Mobility. A refusal raises `CommandError`."""
        self._cluster.run("phone", self.name, "login", user, profile)

    def logout(self) -> None:
        self._cluster.run("phone", self.name, "logout")

    def hunt_login(self) -> None:
        self._cluster.run("phone", self.name, "hunt_login")

    def hunt_logout(self) -> None:
        self._cluster.run("phone", self.name, "hunt_logout")

    def show(self) -> str:
        """Describes the phone's registration and calls."""
        return self._cluster.run("phone", self.name, "show").strip()

    def wait_for_state(self, state: PhoneState, *, timeout: float | None = None) -> None:
        """Waits until any call is in this state or, for "IDLE", until there is none."""
        check_choice("phone state", state, get_args(PhoneState))
        self._wait("state", state, timeout)

    def wait_for_node(self, node: str, *, timeout: float | None = None) -> None:
        """Waits until the phone is registered with the CallManager on this node, or with an SRST
        router such as "branch:srst"."""
        try:
            self._wait("node", node, timeout)
        except CommandError:
            status = self._cluster.status()
            check_choice("node", node,
                         status.nodes + [site.router for site in status.sites if site.router])
            raise

    def node(self) -> str | None:
        """Returns the node or router with which the phone is registered."""
        return self._cluster.node(self.name)

    def why(self) -> str:
        return self._cluster.why(self.name)

    def _wait(self, what: str, wanted: str, timeout: float | None) -> None:
        timeout = self._cluster.timeout if timeout is None else timeout
        with suppress(Timeout):
            check(self._cluster, self.name, {"check": f"wait_for_{what}", "wanted": wanted},
                  timeout)
            return
        raise Timeout(f"{self!r}: expected {what} {wanted} within {timeout:g} s; "
                      f"it shows: {self.show()}\n{self.why()}")
