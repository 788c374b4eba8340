#!/usr/bin/env python3
"""Answers the calls to 6001, with one of two bugs that only a long outage reveals.

    rehome drill --user ivr --call 6001 -- python3 impatient.py BUG

gives-up       exits when its line has been out of service for 30 seconds
expires-calls  forgets a call after 45 seconds, and hangs up calls that it does not know
"""
from __future__ import annotations

import os
import sys
import threading
import time

import rehome
from rehome import events


class Answerer:
    def __init__(self, bug: str) -> None:
        self.bug = bug
        self.answered = 0.0
        self.watchdog: threading.Timer | None = None

    def handle(self, event: events.Event) -> None:
        if isinstance(event, (events.NewCall, events.ExistingCall)):
            self.take(event)
        elif isinstance(event, events.LineInService) and self.watchdog:
            self.watchdog.cancel()
            self.watchdog = None
        elif isinstance(event, events.LineOutOfService):
            if self.bug == "gives-up" and not self.watchdog:
                self.watchdog = threading.Timer(30, os._exit, [1])
                self.watchdog.start()

    def take(self, event: events.CallInfo) -> None:
        if event.state in ("OFFERING", "ACCEPTED"):
            self.answered = time.monotonic()
            event.call.answer()
        elif self.bug == "expires-calls" and time.monotonic() - self.answered > 45:
            event.call.disconnect()


def main() -> None:
    if sys.argv[1:] not in (["gives-up"], ["expires-calls"]):
        sys.exit(__doc__)
    answerer = Answerer(sys.argv[1])
    with rehome.connect() as provider:
        provider.open_line("6001")
        for event in provider.events():
            try:
                answerer.handle(event)
            except (rehome.RequestError, rehome.Timeout) as error:
                print(error, flush=True)


if __name__ == "__main__":
    main()
