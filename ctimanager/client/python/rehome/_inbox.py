"""The unread events of a provider, device, line or call."""
from __future__ import annotations

from collections import OrderedDict, defaultdict
from typing import NamedTuple

from ._schema import Pattern
from .events import Event


class Received(NamedTuple):
    event: Event
    inboxes: list[Inbox]
    time: float

    def post(self) -> None:
        for inbox in self.inboxes:
            inbox.queues[type(self.event)][self.event.sequence] = self

    def take(self) -> Received:
        for inbox in self.inboxes:
            inbox.queues[type(self.event)].pop(self.event.sequence, None)
        return self

    @property
    def unread(self) -> bool:
        return self.event.sequence in self.inboxes[0].queues[type(self.event)]


class Inbox:
    """Has a queue for each type, so that events that nobody reads do not slow down a search."""

    def __init__(self) -> None:
        self.queues: dict[type[Event], OrderedDict[int, Received]] = defaultdict(OrderedDict)

    def __len__(self) -> int:
        return sum(map(len, self.queues.values()))

    def take(self, pattern: Pattern, after: int = 0) -> Received | None:
        """Removes the oldest match with a sequence number above `after` from all its inboxes."""
        oldest: dict[int, Received] = {}
        for kind, queue in self.queues.items():
            if not issubclass(kind, pattern.kind):
                continue
            for sequence, item in queue.items():
                if sequence > after and pattern.matches(item.event):
                    oldest[sequence] = item
                    break
        return oldest[min(oldest)].take() if oldest else None
