"""Runs a check of the cluster (`rehome why --check`). Lua and Java tests use the same checks."""

from __future__ import annotations

import json
import math
from typing import TYPE_CHECKING, Any, Callable

from ._clock import clock
from ._command import DEFAULT_TIMEOUT, attempts
from ._test import current
from .errors import CommandError, ExpectationFailed, Timeout

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest


def check(cluster: Cluster, subject: str, request: dict[str, Any], seconds: float | None,
          dialed: Callable[[], object] | None = None) -> dict[str, Any]:
    """Returns the last answer. `dialed` is called after the first key press."""
    seconds = cluster.timeout if seconds is None else seconds
    state: dict[str, Any] = {**request, "began": 0, "untimed": seconds is DEFAULT_TIMEOUT,
                             "within": current.limit(min(max(seconds, 0), 1e6))}
    for _ in attempts(math.inf):  # the cluster keeps the time
        # A check that waits skips, which would overtake a process that does not follow.
        state["wait"] = clock.follows(cluster)
        state = json.loads(cluster.run("why", subject, check=json.dumps(state)))
        if state["verdict"] != "pending":
            break
        if "run" in state:
            try:
                cluster.run(*state["run"])
            except CommandError as error:
                raise ExpectationFailed(str(error).partition("\n")[0]) from error
            if dialed:
                dialed()
                dialed = None
    if state["verdict"] == "timeout" and state["check"] != "expect_preserved":
        raise Timeout(state["message"])
    if state["verdict"] != "met":
        raise ExpectationFailed(state["message"])
    return state
