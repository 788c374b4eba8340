"""The user's own program, running as an application of a cluster."""
from __future__ import annotations

import re
import time
from bisect import bisect_left
from typing import TYPE_CHECKING

from ._channel import Channel
from ._session import Session
from ._source import EventSource
from ._test import Deadline, current
from .errors import CommandError, Timeout
from .events import Event

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest

OUTPUT_PAUSE_MIN, OUTPUT_PAUSE_MAX = 0.005, 0.25


class Program(EventSource):
    """Returned by `Cluster.spawn()`. Its events are copies of those that the program receives."""

    _check_after = 0.25

    def __init__(self, cluster: Cluster, events: Channel, name: str, skipped: int = 0) -> None:
        super().__init__(Session(events, cluster.timeout, read_only=True))
        self.name, self._skipped = name, skipped
        self._cluster = cluster
        self._log = cluster.directory / f"app-{name}.log"
        self._awaited: dict[str, int] = {}  # the offset after each text's latest match
        self._drained = 0
        self._sizes: list[tuple[int, float]] = []  # of the output, and when it was first seen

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
        return self._log.read_text("utf-8", "replace")

    def wait_for_output(self, text: str, *, timeout: float | None = None) -> None:
        """Waits until the output contains this text. Each occurrence satisfies only one wait."""
        start = max(self._awaited.get(text, 0), self._drained)
        expected = f"the output {text!r}{' once more' if text in self._awaited else ''}"
        if self._drained:
            expected += " after drain()"
        pattern = re.compile(re.escape(text.encode()).replace(b"\\\n", rb"(?:\r\n?|\n)"))
        deadline = Deadline(self._cluster.timeout if timeout is None else timeout)
        next_check = self._check_after
        while True:
            left, reason = deadline.left(), ""
            # A command takes real time, so it runs less and less often.
            if left <= 0 or deadline.elapsed() >= next_check:
                reason = self._cluster._exit_reason(self.name)
                next_check = 2 * deadline.elapsed()
            if match := pattern.search(self._log.read_bytes(), start):
                self._awaited[text] = match.end()
                current.found(self._cluster.name, f"the output {text[:60]!r}",
                              self._printed_by(match.end()), time.monotonic(), marked=False)
                return
            if reason:
                raise self._exited(expected, reason)
            if left <= 0:
                raise Timeout(f"{self!r}: expected {expected} within {deadline.seconds:g} s; "
                              f"it ends with {self.output[-500:]!r}")
            time.sleep(min(left, OUTPUT_PAUSE_MIN + deadline.elapsed() / 4, OUTPUT_PAUSE_MAX))

    def drain(self) -> list[Event]:
        """Returns the unread events, so that `wait_for` and `wait_for_output` see only what
        follows."""
        self._drained = self._note_output()
        return super().drain()

    def _note_output(self) -> int:
        """Output has no timestamps, so its size is noted before each command."""
        try:
            size = self._log.stat().st_size
        except OSError:  # the cluster has shut down
            return 0
        if not self._sizes or size > self._sizes[-1][0]:
            self._sizes.append((size, time.monotonic()))
        return size

    def _printed_by(self, offset: int) -> float:
        first = bisect_left(self._sizes, (offset, 0.0))
        return self._sizes[first][1] if first < len(self._sizes) else time.monotonic()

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
