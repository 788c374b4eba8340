"""A connected call, and what a fault does to it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ._check import check
from .errors import CommandError
from .results import Story

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest


class Conversation:
    """Returned by `Cluster.talk()`."""

    def __init__(self, cluster: Cluster, caller: str, state: dict[str, Any]) -> None:
        self._cluster, self._caller, self._state = cluster, caller, state
        self._story = state.pop("story")

    @property
    def story(self) -> Story:
        """Where the call went, as of the moment when `talk()` returned."""
        if not self._story:
            raise CommandError("the cluster has no story of this call")
        return Story(self._story)

    def __repr__(self) -> str:
        return f"<Conversation from {self._caller} to {self._state['wanted']}>"

    def expect_preserved(self, within: float) -> None:
        """Watches the call for that many seconds. It must outlast a fault that has touched it."""
        check(self._cluster, self._caller, {**self._state, "check": "expect_preserved"}, within)

    def expect_dropped(self, within: float | None = None) -> None:
        """Waits until a fault has ended the call on both phones."""
        check(self._cluster, self._caller, {**self._state, "check": "expect_dropped"}, within)

    def hangup(self) -> None:
        """Hangs up the caller."""
        self._cluster.run("phone", self._caller, "hangup", line=self._state.get("channel"))
