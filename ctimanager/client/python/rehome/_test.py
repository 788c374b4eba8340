"""What the harness cannot know about the running test, and the review that it makes from that."""
from __future__ import annotations

import inspect
import json
import math
import os
import threading
import time
from bisect import bisect
from collections import deque
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Sequence

from ._clock import clock
from ._command import DEFAULT_TIMEOUT
from .errors import Error

if TYPE_CHECKING:
    from .cluster import Cluster

EVENTS_MAX = 200
QUERIES = ("alarms", "cdr", "events", "status", "why")


class Test:
    """There is one for the process, because a provider need not know its cluster."""

    def __init__(self) -> None:
        self.rerun: str | None = None  # the file for `rehome up --rerun`
        self.longest_wait = math.inf
        self.clusters: list[Cluster] = []
        self.begin()

    def begin(self) -> None:
        self.shortened = False  # limit() has done that to the latest wait
        self._events: deque[tuple[str, str, str, dict[str, float]]] = deque(maxlen=EVENTS_MAX)
        self._commanded = 0.0
        self._alarms = False
        self._thread = threading.get_ident()
        # As in a scenario, each action that follows a wait sets a mark.
        self._marks: deque[float] = deque(maxlen=EVENTS_MAX)
        self._waited = True

    def limit(self, seconds: float) -> float:
        """A rerun lacks a fault, so what the test waits for may never happen."""
        if not self._in_test():
            return seconds
        self.shortened = seconds > self.longest_wait
        return min(seconds, self.longest_wait)

    def default_deadline(self) -> float:
        """Returns the time that a recovery from the faults so far can take."""
        longest = 0.0
        for cluster in self.clusters if self._in_test() else ():
            with suppress(Error):  # the wait's own error says more
                longest = max(longest, float(cluster.run("status", test="deadline")))
        return longest

    def ran(self, words: Sequence[str], began: float) -> None:
        command = words[0] if words else ""
        self._commanded = time.monotonic()
        self._alarms |= command == "alarms"
        if not self._in_test():
            return
        is_query = command in QUERIES or "show" in words
        if self._waited and not is_query:
            self._marks.append(began)
        self._waited = is_query

    def found(self, cluster: str, event: str, received: float, asked: float, marked: bool) -> None:
        """`cluster` is "" if it is not known. A `marked` wait has chosen its own start."""
        self._waited |= self._in_test()
        if not received < self._commanded <= asked:
            return
        times = {"received": received, "asked": asked}
        if self._in_test() and not marked:
            later = bisect(self._marks, received)
            if later < len(self._marks):
                times["mark"] = self._marks[later]
        self._events.append((cluster, calling_line(), event, times))

    def review(self, cluster: Cluster, challenge: bool) -> list[dict[str, Any]]:
        lead = clock.lead if clock.follows(cluster) else 0
        waits: list[tuple[str, dict[str, object]]] = [
            (place, {"event": event, **{key: at - lead for key, at in times.items()}})
            for name, place, event, times in list(self._events) if name in ("", cluster.name)]
        request = {"from": cluster._earlier_faults, "events": [facts for _, facts in waits],
                   "alarms": self._alarms, "challenge": challenge}
        if not clock.follows(cluster):
            request["now"] = time.monotonic()
        lines = json_lines(cluster.run("status", review=json.dumps(request)))
        for line in lines:
            if "index" in line:
                line["message"] += f" with drain() ({waits[line['index']][0]})"
        return lines

    def _in_test(self) -> bool:
        """Other threads belong to the code under test, which reads events at its own pace."""
        return threading.get_ident() == self._thread


class Deadline:
    """The end of a wait that begins now."""

    def __init__(self, seconds: float) -> None:
        self.seconds = current.limit(seconds)
        self._grows = seconds is DEFAULT_TIMEOUT
        self._began = time.monotonic()

    def elapsed(self) -> float:
        return time.monotonic() - self._began

    def left(self) -> float:
        if self._grows and self.elapsed() >= self.seconds:
            self.seconds = max(self.seconds, current.default_deadline())
        return self.seconds - self.elapsed()


def calling_line() -> str:
    """Returns the file and line from which this package was called."""
    frame = inspect.currentframe()
    while frame and frame.f_globals.get("__package__") == __package__:
        frame = frame.f_back
    return f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}" if frame else "?"


def json_lines(text: str) -> list[dict[str, Any]]:
    return [json.loads(line) for line in text.split("\n") if line]


current = Test()
