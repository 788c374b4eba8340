"""What the drill asks about an application that fails a row; see sim/host/inspection.h."""
from __future__ import annotations

import os
import sys
import threading
import time
import traceback

from ._channel import Message
from ._inbox import Inbox

PACKAGE = os.path.dirname(__file__)
# An application that waits only for certain events leaves the others unread for good.
READS_MIN = 3
FRAMES_MAX = 12
TEXT_MAX = 8000


class Inspection:
    def __init__(self, inbox: Inbox) -> None:
        self.reads = 0  # how often the application has asked for whatever event is next
        self._inbox = inbox
        self._error = ""
        self._error_time = 0.0

    def failed(self, error: Exception) -> None:
        frame = sys._getframe()
        while frame.f_back and frame.f_code.co_filename.startswith(PACKAGE):
            frame = frame.f_back
        place = f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"
        self._error = f"{error}, in {frame.f_code.co_name} ({place})"[:TEXT_MAX]
        self._error_time = time.monotonic()

    def reply(self) -> Message:
        now = time.monotonic()
        oldest = [next(iter(queue.values())).time for queue in self._inbox.queues.values() if queue]
        blocked = now - min(oldest) if oldest and self.reads >= READS_MIN else 0
        return {"request": "Inspection", "blocked_ms": int(blocked * 1000),
                "stacks": _stacks()[:TEXT_MAX],
                "request_error": {"text": self._error,
                                  "age_ms": int((now - self._error_time) * 1000)}}


def _stacks() -> str:
    frames = sys._current_frames()
    lines = []
    for thread in threading.enumerate():
        if thread.ident not in frames or thread.name.startswith("rehome-"):
            continue
        lines.append(f"Thread {thread.name}, innermost call last:")
        for entry in traceback.extract_stack(frames[thread.ident], FRAMES_MAX):
            place = f"{os.path.basename(entry.filename)}:{entry.lineno}"
            lines.append(f"  {entry.name} ({place})")
    return "\n".join(lines)
