"""Waiting for events."""
from __future__ import annotations

import math
import os
import time
from typing import TYPE_CHECKING, Any, Callable, Iterator, TypeVar, overload

from ._inbox import Inbox, Received
from ._schema import Pattern
from ._test import Deadline, current
from .errors import BridgeError, Timeout
from .events import Event

if TYPE_CHECKING:
    from ._session import Session

__tracebackhide__ = True  # for pytest

E = TypeVar("E", bound=Event)
T = TypeVar("T")
SHOWN_MAX = 15
# Windows does not deliver Ctrl-C to a thread that waits for a lock.
WAIT_MAX = 0.25 if os.name == "nt" else 3600.0


class EventSource:
    """A view of a provider's queue of events. Each event is read once, through any view."""

    _scope: type[Event] = Event
    _check_after = math.inf  # seconds without an event

    def __init__(self, session: Session) -> None:
        self._session = session
        self._inbox = session.inbox if self._scope is Event else Inbox()

    @overload
    def wait_for(self, kind: type[E], *, timeout: float | None = None, after: Event | None = None,
                 **fields: object) -> E:
        ...

    @overload
    def wait_for(self, kind: str, *, timeout: float | None = None, after: Event | None = None,
                 **fields: object) -> Any:
        ...

    def wait_for(self, kind: type[Event] | str, *, timeout: float | None = None,
                 after: Event | None = None, **fields: object) -> Any:
        """Returns the oldest unread event of this kind with these field values.

        It may have arrived before the call. Other events stay unread.
        """
        pattern = Pattern(kind, fields)
        if not (issubclass(pattern.kind, self._scope) or issubclass(self._scope, pattern.kind)):
            raise ValueError(f"{self!r} never receives {pattern}; wait for it on the provider")
        asked = time.monotonic()
        found = self._take(pattern, timeout, after.sequence if after else 0)
        current.found(self._session.cluster, type(found.event).__name__, found.time, asked,
                      marked=after is not None)
        return found.event

    def events(self) -> Iterator[Event]:
        """Yields the unread and all future events, until the provider is closed."""
        anything = Pattern(Event, {})
        try:
            while True:
                yield self._take(anything, math.inf, 0).event
        except BridgeError:
            if not self._session.closed:
                raise

    def drain(self) -> list[Event]:
        """Returns the unread events without waiting, so that `wait_for` sees only newer ones."""
        anything = Pattern(Event, {})
        self._count_read(anything)
        with self._session.changed:
            return [item.event for item in iter(lambda: self._inbox.take(anything), None)]

    def _update(self, event: Event) -> None:
        """Applies one of this object's events to its state."""

    def _check(self, expected: object) -> None:
        """Raises an error if further waiting is pointless."""

    def _count_read(self, pattern: Pattern) -> None:
        if self._scope is Event and pattern.kind is Event and not pattern.values:
            self._session.inspection.reads += 1

    def _take(self, pattern: Pattern, timeout: float | None, after: int) -> Received:
        self._count_read(pattern)
        return self._wait(lambda: self._inbox.take(pattern, after), pattern, timeout)

    def _wait(self, probe: Callable[[], T | None], expected: object, timeout: float | None) -> T:
        session = self._session
        deadline = Deadline(session.timeout if timeout is None else timeout)
        quiet, pause = False, self._check_after
        with session.changed:
            while not (found := probe()):
                if session.ended:
                    raise BridgeError(f"{self!r}: expected {expected}, but {session.ended}")
                left = deadline.left()
                if left <= 0:
                    self._check(expected)
                    raise Timeout(f"{self!r}: expected {expected} within {deadline.seconds:g} s\n"
                                  + self._describe_history())
                if quiet:
                    self._check(expected)
                    pause = max(self._check_after, deadline.elapsed())
                quiet = not session.changed.wait(min(left, pause, WAIT_MAX))
            return found

    def _describe_history(self) -> str:
        lines = [f"\n  {item.event!r}{'' if item.unread else '  (already read)'}"
                 for item in self._session.history if self._inbox in item.inboxes]
        if not lines:
            return "There are no recent events."
        return "The latest events were:" + "".join(lines[-SHOWN_MAX:])
