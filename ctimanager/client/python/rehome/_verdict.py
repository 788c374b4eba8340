"""Decides whether a test that has raised no error has passed. See test-libraries.md."""
from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ._test import current, json_lines
from .errors import CommandError, Error, ExpectationFailed

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest


class Verdict:
    """The cluster follows the test's commands from `begin()` until `judge()` or `cancel()`."""

    def __init__(self, cluster: Cluster, strict: bool) -> None:
        self.nowarn = False
        self.challenge = False
        self.seen_exits: set[tuple[str, str]] = set()  # each program, and how it ended
        self.unentered: list[str] = []  # the calls of expect_refused that lack a `with`
        self.notes: list[str] = []
        self.reruns: list[dict[str, Any]] | None = None  # None if the test is not challenged
        self._cluster, self._strict = cluster, strict
        self._open = False

    def begin(self) -> None:
        self._cluster.run("status", test="strict" if self._strict else "explore")
        self._open = True

    def cancel(self) -> None:
        if self._open:
            self._open = False
            with suppress(Error, OSError):  # the cluster may be the cause of the failure
                self._cluster.run("status", test="cancel")

    def judge(self) -> None:
        """Raises ExpectationFailed, at most once. Only its checks decide a rerun."""
        if not self._open or current.rerun:
            return
        self._open = False
        try:
            lines = self._findings()
        except (Error, OSError) as error:
            if self._strict:
                raise CommandError(f"the test cannot be judged: {error}") from None
            lines = [{"message": f"the test cannot be judged: {error}"}]
        failures = []
        for line in lines:
            if line.get("fails") and self._strict:
                failures.append(line["message"])
            elif "without" not in line:
                self.notes.append(line["message"])
        if failures:
            raise ExpectationFailed("\n".join(
                [*failures, "This is a failure in strict mode. To explore, pass strict=False to "
                            "the rehome marker or to Cluster."]))

    def _findings(self) -> list[dict[str, Any]]:
        lines = [line for line in json_lines(self._cluster.run("status", test="end"))
                 if (line.get("program"), line.get("end")) not in self.seen_exits]
        lines += [{"message": f"expect_refused has checked nothing ({place}); put the action in "
                              "its block: with cluster.expect_refused(REASON): ...", "fails": True}
                  for place in self.unentered]
        if self._cluster._remote:
            lines += [{"message": f"{name} ended unexpectedly: {end}", "fails": True}
                      for name, process in self._cluster._remote.processes.items()
                      if (end := process.failure()) and (name, end) not in self.seen_exits]
        if self.nowarn:
            return lines
        challenge = self.challenge and not self._cluster._remote
        review = current.review(self._cluster, challenge)
        if challenge:
            self.reruns = [line for line in review if "without" in line]
        elif self.challenge:
            review.append({"message": "a test on a remote cluster cannot be challenged"})
        return lines + review
