"""The user's own program, running as an application of a cluster."""
from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from ._channel import Channel
from ._command import attempts
from ._session import Session
from ._source import EventSource
from ._test import current
from .errors import CommandError, Timeout

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest


class Program(EventSource):
    """Returned by `Cluster.spawn()`. Its events are copies of those that the program receives."""

    def __init__(self, cluster: Cluster, events: Channel, name: str, skipped: int = 0) -> None:
        super().__init__(Session(events, cluster.timeout, read_only=True))
        self.name, self._skipped = name, skipped
        self._cluster = cluster
        self._awaited: Counter[str] = Counter()

    def __repr__(self) -> str:
        return f"<Program app:{self.name}>"

    @property
    def running(self) -> bool:
        reason = self._cluster._exit_reason(self.name)
        self._note_exit(reason)
        return not reason

    @property
    def output(self) -> str:
        """Its standard output and standard error so far, while the cluster is running."""
        return (self._cluster.directory / f"app-{self.name}.log").read_text("utf-8", "replace")

    def wait_for_output(self, text: str, *, timeout: float | None = None) -> None:
        """Waits until the output contains this text. Each occurrence satisfies only one wait."""
        earlier = self._awaited[text]
        expected = f"the output {text!r}{' once more' if earlier else ''}"
        timeout = current.limit(self._cluster.timeout if timeout is None else timeout)
        for _ in attempts(timeout):
            reason = self._cluster._exit_reason(self.name)
            if self.output.count(text) > earlier:
                self._awaited[text] += 1
                return
            if reason:
                raise self._exited(expected, reason)
        raise Timeout(f"{self!r}: expected {expected} within {timeout:g} s; "
                      f"it ends with {self.output[-500:]!r}")

    def _check(self, expected: object) -> None:
        reason = self._cluster._exit_reason(self.name)
        if not reason:
            return
        # The follower may not have reached the program's last events yet.
        recorded = self._cluster.run("events", self.name).count("\n")
        if self._skipped + self._session.sequence >= recorded:
            raise self._exited(expected, reason)

    def _note_exit(self, reason: str) -> None:
        """An exit that the test knows of does not fail it."""
        self._cluster._verdict.seen_exits.add((f"app:{self.name}", reason))

    def _exited(self, expected: object, reason: str) -> CommandError:
        self._note_exit(reason)
        return CommandError(f"{self!r}: expected {expected}, but the program is down ({reason})")
