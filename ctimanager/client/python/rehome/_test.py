"""What the harness cannot know about the running test, and the review that it makes from that."""
from __future__ import annotations

import json
import math
import time
from collections import deque
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .cluster import Cluster

EVENTS_MAX = 200


class Test:
    """There is one for the process, because a provider need not know its cluster."""

    def __init__(self) -> None:
        self.rerun: str | None = None  # the file for `rehome up --rerun`
        self.longest_wait = math.inf
        self.begin()

    def begin(self) -> None:
        self._events: deque[dict[str, object]] = deque(maxlen=EVENTS_MAX)
        self._commanded = 0.0
        self._alarms = False

    def limit(self, seconds: float) -> float:
        """A rerun that is meant to fail does not wait for the whole timeout."""
        return seconds if math.isinf(seconds) else min(seconds, self.longest_wait)

    def ran(self, command: str) -> None:
        self._commanded = time.monotonic()
        self._alarms |= command == "alarms"

    def found(self, event: str, received: float, asked: float) -> None:
        if received < self._commanded <= asked:
            self._events.append({"event": event, "received": received, "asked": asked})

    def review(self, cluster: Cluster, challenge: bool) -> list[dict[str, Any]]:
        request = {"from": cluster._earlier_faults, "events": list(self._events),
                   "alarms": self._alarms, "challenge": challenge}
        if cluster._remote:
            request["now"] = time.monotonic()
        lines = cluster.run("status", review=json.dumps(request)).split("\n")
        return [json.loads(line) for line in lines if line]


current = Test()
