#!/usr/bin/env python3
"""A help desk whose callers wait unanswered at the route point until an agent is free.

The application keeps its own record of the calls on each line, updates it from events, and
corrects it from the snapshot that follows an outage. Only the main thread touches that record.
Requests run on other threads, because a hung CallManager can block them for half a minute.

The optional argument enables one of the bugs that README.md describes.
"""

from __future__ import annotations

import argparse
import enum
import logging
import queue
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial

import rehome
from rehome import events

PILOT = "7000"
AGENTS = ("3001", "3002", "3003")
RETRY_S = 3.0
# Time for a redirected call to appear on the agent's line.
HANDOVER_S = 2.0
# When a CallManager fails, its calls close just before its lines go out of service.
WRAP_UP_S = 1.0
# Longer than any caller can wait.
MEMORY_S = 3600.0
# Longer than the library's own timeouts, so that every request ends with a result.
RESPONSE_S = 150.0

log = logging.getLogger("call_center")


class Bug(enum.Enum):
    """The values are the short names."""

    GHOST_CALLERS = "p1"
    BUSY_FOREVER = "p2"
    FORGET_QUEUE = "p3"
    NO_WAKE_UP = "p4"
    POP_FIRST = "p5"
    IDLE_AT_START = "p6"


class SessionOver(Exception):
    """The provider is of no further use."""


@dataclass(eq=False)
class Line:
    """What is known about the pilot's line or an agent's."""

    dn: str
    # When each caller first arrived. For the pilot, this is the queue.
    calls: dict[rehome.Call, float] = field(default_factory=dict)
    # Calls from before an outage that the snapshot has not confirmed yet.
    doubtful: set[rehome.Call] = field(default_factory=set)
    # The line is in service and its snapshot is complete.
    current: bool = False
    ever_current: bool = False
    opening: bool = False
    reserved: bool = False

    def forget(self, call: rehome.Call) -> None:
        self.calls.pop(call, None)

    @property
    def free(self) -> bool:
        return self.current and not self.calls and not self.reserved


class HelpDesk:
    """Serves callers for the life of one provider."""

    def __init__(self, provider: rehome.Provider, bug: Bug | None) -> None:
        self.provider = provider
        self.bug = bug
        self.pilot = Line(PILOT)
        # The agent whose turn is next comes first.
        self.agents = [Line(dn) for dn in AGENTS]
        self.lines = {line.dn: line for line in (self.pilot, *self.agents)}
        # By global call, so that a caller whom an agent's phone sends back keeps the place.
        self.arrivals: dict[str, float] = {}
        self.redirecting: set[rehome.Call] = set()
        self.inbox: queue.Queue[Callable[[], None]] = queue.Queue()

    def run(self) -> None:
        """Runs until it raises SessionOver."""
        threading.Thread(target=self.read_events, daemon=True).start()
        for line in self.lines.values():
            self.open(line)
        while True:
            self.inbox.get()()

    def read_events(self) -> None:
        try:
            for event in self.provider.events():
                self.inbox.put(partial(self.handle, event))
        except rehome.Error as error:
            log.warning("no more events: %s", error)
        finally:
            self.inbox.put(self.stop)

    def stop(self) -> None:
        raise SessionOver

    def later(self, seconds: float, task: Callable[[], None]) -> None:
        timer = threading.Timer(seconds, self.inbox.put, [task])
        timer.daemon = True
        timer.start()

    def request(
        self, action: Callable[[], object], done: Callable[[rehome.Error | None], None]
    ) -> None:
        """Starts a request. The main thread later calls `done` with its error, if any."""

        def work() -> None:
            try:
                action()
            except rehome.Error as error:
                log.warning("request failed: %s", error)
                self.inbox.put(partial(done, error))
            else:
                self.inbox.put(partial(done, None))

        threading.Thread(target=work, daemon=True).start()

    def open(self, line: Line) -> None:
        """Opens a line, in service or not, and tries again until that succeeds."""

        def attempt() -> None:
            self.request(partial(self.provider.open_line, line.dn, wait=False), done)

        def done(error: rehome.Error | None) -> None:
            if error is None:
                line.opening = False
            elif isinstance(error, rehome.RequestError) and error.code.endswith("ALREADY_OPENED"):
                self.stop()  # An open that timed out has succeeded, but it gives no events.
            else:
                self.later(RETRY_S, attempt)

        if not line.opening:
            line.opening = True
            attempt()

    def handle(self, event: events.Event) -> None:
        if isinstance(event, events.ProviderClosed):
            self.stop()
        elif isinstance(event, events.ProviderOutOfService):
            log.warning("lost the CTIManager")
            if self.bug is Bug.FORGET_QUEUE:
                self.pilot.calls.clear()
        elif isinstance(event, events.LineEvent) and event.dn in self.lines:
            self.handle_line(self.lines[event.dn], event)

    def handle_line(self, line: Line, event: events.LineEvent) -> None:
        if isinstance(event, (events.LineOutOfService, events.LineClosed)):
            log.info("%s is out of service", line.dn)
            line.current = False
            line.doubtful = set(line.calls)
            if isinstance(event, events.LineClosed):
                self.later(RETRY_S, partial(self.open, line))
        elif isinstance(event, (events.NewCall, events.ExistingCall)):
            self.add_call(line, event)
        elif isinstance(event, events.ExistingCallCompleted):
            self.finish_snapshot(line)
        elif isinstance(event, events.CallClosed):
            if line is self.pilot:
                line.forget(event.call)
            else:
                self.later(WRAP_UP_S, partial(self.end_wrap_up, line, event.call))

    def end_wrap_up(self, agent: Line, call: rehome.Call) -> None:
        agent.forget(call)
        self.dispatch()

    def add_call(self, line: Line, event: events.NewCall | events.ExistingCall) -> None:
        if isinstance(event, events.ExistingCall):
            if self.bug is Bug.FORGET_QUEUE and line is self.pilot:
                return
            if self.bug is Bug.IDLE_AT_START and not line.ever_current:
                return
        line.doubtful.discard(event.call)
        now = time.monotonic()
        self.arrivals = {key: at for key, at in self.arrivals.items() if now - at < MEMORY_S}
        line.calls[event.call] = self.arrivals.setdefault(event.global_call, now)
        if line is self.pilot and event.state == "OFFERING":
            self.request(event.call.accept, lambda _error: self.dispatch())

    def finish_snapshot(self, line: Line) -> None:
        """Removes the calls that ended unobserved, because they get no CallClosed."""
        if self.bug is not (Bug.GHOST_CALLERS if line is self.pilot else Bug.BUSY_FOREVER):
            for call in line.doubtful:
                line.forget(call)
        line.doubtful.clear()
        line.current = line.ever_current = True
        log.info("%s is in service with %d calls", line.dn, len(line.calls))
        if self.bug is not Bug.NO_WAKE_UP:
            self.dispatch()

    def dispatch(self) -> None:
        """Gives the callers who have waited longest to the free agents."""
        if not self.pilot.current:
            return
        calls = self.pilot.calls
        waiting = sorted(calls.keys() - self.redirecting, key=lambda call: calls[call])
        free = [agent for agent in self.agents if agent.free]
        while waiting and free and waiting[0].state != "OFFERING":
            self.hand_over(waiting.pop(0), free.pop(0))

    def hand_over(self, call: rehome.Call, agent: Line) -> None:
        """Redirects a call. If that fails, the caller keeps the place in the queue."""

        def done(error: rehome.Error | None) -> None:
            self.redirecting.discard(call)
            if error is None:
                self.pilot.forget(call)
            self.later(HANDOVER_S, release)
            self.dispatch()

        def release() -> None:
            agent.reserved = False
            self.dispatch()

        log.info("%s goes to %s", call.calling, agent.dn)
        agent.reserved = True
        self.agents.remove(agent)
        self.agents.append(agent)
        self.redirecting.add(call)
        if self.bug is Bug.POP_FIRST:
            self.pilot.forget(call)
        self.request(partial(call.redirect, agent.dn), done)


def main() -> None:
    bugs = {name: bug for bug in Bug for name in (bug.value, bug.name.lower().replace("_", "-"))}
    parser = argparse.ArgumentParser(description="Queue the callers of a help desk.")
    parser.add_argument("bug", nargs="?", choices=bugs)
    bug = bugs.get(parser.parse_args().bug)
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
    while True:
        try:
            # The login comes from REHOME_CTIMANAGERS, REHOME_USER and REHOME_PASSWORD.
            with rehome.connect(timeout=RESPONSE_S) as provider:
                HelpDesk(provider, bug).run()
        except (rehome.Error, SessionOver) as error:
            log.warning("logging in again after %r", error)
        time.sleep(RETRY_S)


if __name__ == "__main__":
    main()
