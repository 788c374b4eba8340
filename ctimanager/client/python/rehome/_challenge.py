"""--rehome-challenge: reruns a passing test without each fault, and without its recovery."""
from __future__ import annotations

import enum
import json
import math
import tempfile
from contextlib import suppress
from dataclasses import dataclass
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from typing import Any, Callable, Generator, Mapping
from unittest import SkipTest

import pytest
from _pytest.runner import runtestprotocol

from ._test import current
from .cluster import Cluster
from .errors import BridgeError, CommandError, Error, Timeout

WAIT_FACTOR = 3
WAIT_MIN = 5.0

# Older versions of pluggy have no type annotations.
_hook_wrapper: Callable[[Callable[..., object]], object] = pytest.hookimpl(hookwrapper=True)


class Outcome(enum.IntEnum):
    """Of a phase or subtest, a rerun or a fault. Each takes the highest outcome of its parts."""

    PASSES = 0
    UNCLEAR = 1
    OUT_OF_TIME = 2
    FAILS = 3


@dataclass
class Run:
    """What has become of the phases and subtests of one run of a test."""

    outcome: Outcome = Outcome.PASSES
    skips: int = 0
    cluster: Cluster | None = None


class Unreported:
    """The hooks of a rerun. Subtests report themselves, whatever runtestprotocol is told."""

    def __init__(self, hooks: object) -> None:
        self._hooks = hooks

    def __getattr__(self, name: str) -> Any:
        if name in ("pytest_runtest_logreport", "pytest_exception_interact"):
            return lambda **_: None
        return getattr(self._hooks, name)


class Challenge:
    """A pytest plugin. Only the first run of a test is reported."""

    def __init__(self, clusters: Mapping[pytest.Item, Cluster]) -> None:
        self._clusters = clusters
        self._run = Run()

    def pytest_runtest_protocol(self, item: pytest.Item,
                                nextitem: pytest.Item | None) -> bool | None:
        if "cluster" not in getattr(item, "fixturenames", ()):
            return None
        first = self._run = Run()
        item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
        reports = runtestprotocol(item, log=False, nextitem=nextitem)
        if first.outcome == Outcome.PASSES and all(report.passed for report in reports):
            duration = sum(report.duration for report in reports)
            reports[-1].user_properties.extend(self._challenge(item, nextitem, first, duration))
        for report in reports:
            item.ihook.pytest_runtest_logreport(report=report)
        item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
        return True

    @_hook_wrapper
    def pytest_runtest_makereport(self, item: pytest.Item,
                                  call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
        report = (yield).get_result()
        run = self._run
        run.cluster = self._clusters.get(item, run.cluster)
        # The exception decides, because an xfail marker turns the report of a failure into a skip.
        error = call.excinfo.value if call.excinfo else None
        if isinstance(error, (pytest.skip.Exception, pytest.xfail.Exception, SkipTest)):
            run.skips += 1
        elif error is not None:
            run.outcome = max(run.outcome, _outcome_of(error, call.when, run.cluster))
        if current.rerun and call.when == "call":
            report.outcome = "passed"  # pytest would charge a failed subtest to the first run

    def _challenge(self, item: pytest.Item, nextitem: pytest.Item | None, first: Run,
                   duration: float) -> list[tuple[str, object]]:
        if first.cluster is None or first.cluster._verdict.reruns is None:
            return []
        longest_wait = max(first.cluster.timeout, WAIT_MIN + WAIT_FACTOR * duration)
        outcomes, notes = [], []
        for _, group in groupby(first.cluster._verdict.reruns, itemgetter("number")):
            reruns, outcome = list(group), Outcome.PASSES
            for rerun in reruns:
                run = self._rerun(item, nextitem, rerun, longest_wait)
                skipped = Outcome.UNCLEAR if run.skips > first.skips else Outcome.PASSES
                outcome = max(outcome, run.outcome, skipped)
                if outcome == Outcome.FAILS:
                    break
            outcomes.append(outcome)
            if outcome != Outcome.FAILS:
                notes.append(("rehome_note", _note(outcome, reruns[0])))
        return [*notes, ("rehome_challenge", _summary(outcomes))]

    def _rerun(self, item: pytest.Item, nextitem: pytest.Item | None, rerun: dict[str, Any],
               longest_wait: float) -> Run:
        self._run = Run()
        hooks_at = item.session.gethookproxy
        with tempfile.TemporaryDirectory() as folder, pytest.MonkeyPatch.context() as patch:
            patch.setattr(item.session, "gethookproxy", lambda path: Unreported(hooks_at(path)))
            current.rerun = str(Path(folder, "rerun.json"))
            Path(current.rerun).write_text(json.dumps(rerun), "utf-8")
            current.longest_wait = longest_wait
            try:
                runtestprotocol(item, log=False, nextitem=nextitem)
            finally:
                current.rerun, current.longest_wait = None, math.inf
        return self._run


def _outcome_of(error: BaseException, phase: str, cluster: Cluster | None) -> Outcome:
    if _is_out_of_time(error, cluster):
        return Outcome.OUT_OF_TIME
    refused = any(isinstance(e, (CommandError, BridgeError)) for e in (error, error.__cause__))
    return Outcome.UNCLEAR if refused or phase != "call" else Outcome.FAILS


def _is_out_of_time(error: BaseException, cluster: Cluster | None) -> bool:
    """A wait has failed only if it had all its time, and the machine has kept up."""
    if isinstance(error, pytest.fail.Exception):
        return str(error).startswith("Timeout")  # pytest-timeout has no exception of its own
    if not isinstance(error, Timeout) or cluster is None:
        return False
    if current.shortened:
        return True
    with suppress(Error, OSError):  # the test may have closed its cluster
        return bool(cluster.run("status", test="overloaded"))
    return False


def _note(outcome: Outcome, rerun: dict[str, Any]) -> str:
    if outcome == Outcome.OUT_OF_TIME:
        return (f"the challenge of '{rerun['fault']}' ran out of time: a rerun reached a time "
                "limit, or the machine is overloaded")
    return str(rerun["unclear" if outcome == Outcome.UNCLEAR else "message"])


def _summary(outcomes: list[Outcome]) -> str:
    if not outcomes:
        return "no fault was challenged"
    total = f"of {len(outcomes)} fault{'s' * (len(outcomes) > 1)}"
    needed, unclear, late = map(outcomes.count,
                                (Outcome.FAILS, Outcome.UNCLEAR, Outcome.OUT_OF_TIME))
    parts = [f"depends on {needed} {total}"] if needed or not (unclear or late) else []
    if late:
        parts.append(f"ran out of time for {late} {total}")
    if unclear:
        parts.append(f"inconclusive for {unclear} {total}")
    return "; ".join(parts)
