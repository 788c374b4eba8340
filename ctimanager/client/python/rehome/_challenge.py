"""--rehome-challenge: reruns a passing test without each fault, and without its recovery."""
from __future__ import annotations

import json
import math
import tempfile
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from typing import Any, Callable, Generator

import pytest
from _pytest.runner import runtestprotocol

from ._test import current
from .errors import CommandError

WAIT_FACTOR = 3
WAIT_MIN = 5.0

# Older versions of pluggy have no type annotations.
_hook_wrapper: Callable[[Callable[..., object]], object] = pytest.hookimpl(hookwrapper=True)


class Challenge:
    """A pytest plugin. Only the first run of a test is reported."""

    def __init__(self) -> None:
        self._reruns: list[dict[str, Any]] | None = None
        self._duration = 0.0
        self._refused = False

    def plan(self, reruns: list[dict[str, Any]], duration: float) -> None:
        self._reruns, self._duration = reruns, duration

    def pytest_runtest_protocol(self, item: pytest.Item,
                                nextitem: pytest.Item | None) -> bool | None:
        if "cluster" not in getattr(item, "fixturenames", ()):
            return None
        self._reruns = None
        item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
        reports = runtestprotocol(item, log=False, nextitem=nextitem)
        if self._reruns is not None and all(report.passed for report in reports):
            reports[-1].user_properties.extend(self._challenge(item, nextitem, self._reruns))
        for report in reports:
            item.ihook.pytest_runtest_logreport(report=report)
        item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
        return True

    @_hook_wrapper
    def pytest_runtest_makereport(self, call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
        if call.excinfo:
            self._refused |= call.excinfo.errisinstance(CommandError)
        yield

    def _challenge(self, item: pytest.Item, nextitem: pytest.Item | None,
                   reruns: list[dict[str, Any]]) -> list[tuple[str, object]]:
        faults = [list(group) for _, group in groupby(reruns, itemgetter("number"))]
        notes = []
        for fault in faults:
            key = "message"
            for rerun in fault:
                failed = self._fails(item, nextitem, rerun)
                if failed:
                    break
                key = "unclear" if failed is None else key
            else:
                notes.append(fault[0][key])
        total = len(faults)
        summary = (f"depends on {total - len(notes)} of {total} fault{'s' * (total > 1)}"
                   if total else "no fault was challenged")
        return [*(("rehome_note", note) for note in notes), ("rehome_challenge", summary)]

    def _fails(self, item: pytest.Item, nextitem: pytest.Item | None,
               rerun: dict[str, Any]) -> bool | None:
        """Returns None if the rerun has ended without a verdict."""
        self._refused = False
        with tempfile.TemporaryDirectory() as folder:
            current.rerun = str(Path(folder, "rerun.json"))
            Path(current.rerun).write_text(json.dumps(rerun), "utf-8")
            current.longest_wait = WAIT_MIN + WAIT_FACTOR * self._duration
            try:
                reports = runtestprotocol(item, log=False, nextitem=nextitem)
            finally:
                current.rerun, current.longest_wait = None, math.inf
        if all(report.passed for report in reports):
            return False
        failed = any(report.failed and report.when == "call" for report in reports)
        return True if failed and not self._refused else None
