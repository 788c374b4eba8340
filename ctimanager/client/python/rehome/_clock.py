"""Lets this process follow the clock of its cluster. See test-libraries.md."""
from __future__ import annotations

import os
import sys
from typing import Any


class Clock:
    """There is one for the process, which can follow one cluster at a time."""

    def __init__(self) -> None:
        self.lead = 0.0  # how far time.monotonic() is ahead of the followed cluster's clock
        self._clusters: list[object] = []
        self._followed: object = None
        self._variables: dict[str, str] = {}
        self._library: Any = None
        self._debugged = False

    def open(self, cluster: object, variables: str) -> None:
        """`variables` is the output of `status --test=clock`, or "" for a remote cluster."""
        self._clusters.append(cluster)
        given = dict(line.split("=", 1) for line in variables.splitlines())
        if self._followed is None and "LD_PRELOAD" in given and self._join(given):
            self._followed, self._variables = cluster, given
            self._debugged = "pydevd" in sys.modules  # it waits with timeouts at a breakpoint
        self._update()

    def close(self, cluster: object) -> None:
        if cluster in self._clusters:
            self._clusters.remove(cluster)
        if self.follows(cluster):
            self._library.rehome_clock_leave()
            self._followed, self._variables = None, {}
        self._update()

    def follows(self, cluster: object) -> bool:
        return cluster is self._followed

    def enter_debugger(self) -> None:
        """The test must not time out at once while another thread is at a breakpoint."""
        self._debugged = True
        self._update()

    def environment(self) -> dict[str, str]:
        """Returns the environment in which a child process follows the same clock."""
        environment = {**os.environ, **self._variables}
        if self._variables and (others := os.environ.get("LD_PRELOAD")):
            environment["LD_PRELOAD"] = f"{others}:{self._variables['LD_PRELOAD']}"
        return environment

    def _join(self, variables: dict[str, str]) -> bool:
        """If it fails, the cluster treats this process as an outside client and says so."""
        try:
            import ctypes
            self._library = self._library or ctypes.CDLL(variables["LD_PRELOAD"])
        except (ImportError, OSError):
            return False
        self._library.rehome_clock_join.restype = ctypes.c_int64
        lead_ns: int = self._library.rehome_clock_join(os.fsencode(variables["REHOME_CLOCK"]))
        self.lead = lead_ns / 1e9
        return lead_ns >= 0

    def _update(self) -> None:
        """A wait may be for another cluster, which a skip of this one would leave behind."""
        if self._followed is not None:
            self._library.rehome_clock_set_skipping(len(self._clusters) == 1 and not self._debugged)


clock = Clock()
