"""A program that a test runs on its own computer while the cluster is elsewhere."""
from __future__ import annotations

import os
import signal
import subprocess
from pathlib import Path
from typing import Any

from ._command import attempts, describe_exit
from .errors import CommandError

__tracebackhide__ = True  # for pytest, which would show the password in the environment

# The states in which each fault is possible.
FAULTS = {"kill": "running frozen", "restart": "running frozen", "term": "running",
          "freeze": "running", "thaw": "frozen", "start": "down"}


class Process:
    def __init__(self, name: str, command: str | list[str], log: Path, **options: Any) -> None:
        self._name = name  # for messages, because the command may contain a password
        self._command, self._log, self._options = command, log, options
        self._start()

    def exit_reason(self) -> str:
        if self._child.poll() is not None:
            self.kill()  # its children
        return "" if self._child.returncode is None else describe_exit(self._child.returncode, "it")

    def failure(self) -> str:
        """Returns how it ended, if that was neither a success nor the result of a fault."""
        reason = self.exit_reason()
        return reason if self._child.returncode and not self._stopped else ""

    def prepare(self, fault: str) -> bool:
        """Pauses the program, so that it cannot react while the fault is applied to its bridge."""
        state = "down" if self.exit_reason() else "frozen" if self._frozen else "running"
        if state not in FAULTS.get(fault, state):
            raise CommandError(f"{fault}: {self._name} is {state}")
        if fault in ("term", "freeze") and not self._guard:
            raise CommandError(f"{fault} of a program needs POSIX signals; use kill or cut")
        if fault in FAULTS and self._guard and state == "running":
            os.killpg(self._child.pid, signal.SIGSTOP)
        return fault in FAULTS

    def inject(self, fault: str) -> None:
        self._frozen = fault == "freeze"
        self._stopped = fault in ("kill", "term")
        if fault == "term":
            os.killpg(self._child.pid, signal.SIGTERM)
        if fault in ("term", "thaw"):
            os.killpg(self._child.pid, signal.SIGCONT)
        elif fault != "freeze":
            self.kill()
        if fault == "term" and not any(self.exit_reason() for _ in attempts(20)):
            raise CommandError(f"term: {self._name} has not ended after 20 s")
        if fault in ("start", "restart"):
            self._start()

    def kill(self) -> None:
        if self._guard and self._guard.returncode is None:
            self._guard.communicate(b"\n")
        elif self._child.poll() is None:  # Windows
            subprocess.run(f"taskkill /F /T /PID {self._child.pid}", shell=True,
                           capture_output=True)
        self._child.kill()
        self._child.wait()

    def _start(self) -> None:
        self._frozen, self._stopped, posix = False, False, hasattr(os, "killpg")
        try:
            with self._log.open("ab") as log:
                self._child = subprocess.Popen(
                    self._command, shell=isinstance(self._command, str), stdin=subprocess.DEVNULL,
                    stdout=log, stderr=log, start_new_session=posix, **self._options)
        except (OSError, ValueError) as error:
            raise CommandError(f"cannot start {self._name}: {error}") from None
        # The guard kills the program's process group when it reads a line, or when we die.
        self._guard = None if not posix else subprocess.Popen(
            ["/bin/sh", "-c", 'read line; kill -9 "-$0"', str(self._child.pid)],
            stdin=subprocess.PIPE, stderr=subprocess.DEVNULL, start_new_session=True)
