"""The `cluster` fixture and the `rehome` marker."""
from __future__ import annotations

import re
import zlib
from contextlib import suppress
from pathlib import Path
from typing import Any, Callable, Generator, Iterator

import pytest

from ._challenge import Challenge
from ._clock import clock
from ._schema import check_choice
from ._test import current
from .cluster import Cluster
from .errors import Error, RequestError

SETTINGS = ("topology", "database", "speed", "timeout", "realistic", "strict", "nowarn")
OUTPUT_MAX = 10_000

_running: dict[pytest.Item, Cluster] = {}
# Older versions of pluggy have no type annotations.
_hook_wrapper: Callable[[Callable[..., object]], object] = pytest.hookimpl(hookwrapper=True)
_last_hook: Callable[[Callable[..., object]], object] = pytest.hookimpl(trylast=True)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("rehome").addoption(
        "--rehome-report", default="rehome-report", metavar="DIR",
        help="directory for the cluster reports of failed tests (default: rehome-report)")
    parser.getgroup("rehome").addoption(
        "--rehome-challenge", action="store_true",
        help="rerun each passing test without each fault, and report the faults that it does not "
             "depend on")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "rehome(topology, *, database, speed, timeout, "
                                       "strict, nowarn): configure the test's Rehome cluster")
    if config.getoption("rehome_challenge", False):
        config.pluginmanager.register(Challenge(_running), "rehome-challenge")


def pytest_enter_pdb() -> None:
    clock.enter_debugger()


@pytest.fixture
def cluster(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    """A Rehome cluster for this test alone. Configure it with @pytest.mark.rehome."""
    settings = _settings(request.node)
    nowarn = settings.pop("nowarn", False)
    _report_path(request.node).unlink(missing_ok=True)  # of an earlier run
    started = _running[request.node] = Cluster(**settings)
    try:
        started._verdict.nowarn = nowarn
        started._verdict.challenge = request.config.getoption("rehome_challenge")
        monkeypatch.setenv("REHOME_CLUSTER", started.name)
        yield started
        if not current.rerun:
            _add_properties(started, request.node)
    finally:
        del _running[request.node]
        started._release()


@_last_hook
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after the test and all its subtests, unless the test has raised an error."""
    try:
        if item in _running:
            _running[item]._verdict.judge()
    except Error as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None


@_hook_wrapper
def pytest_runtest_makereport(item: pytest.Item,
                              call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
    report = (yield).get_result()
    started = None if current.rerun else _running.get(item)
    if not report.failed or started is None:
        return
    _explain(item, call, report)
    path = _report_path(item)
    failure = call.excinfo.exconly() if call.excinfo else str(report.longrepr)
    try:
        for program in started.programs:
            report.sections.append((f"Output of app:{program.name}", program.output[-OUTPUT_MAX:]))
        started.report(path, title=_headline(item.nodeid), failure=_headline(failure))
    except (Error, OSError) as error:
        report.sections.append(("Rehome", f"cannot write the report: {error}"))
        return
    # The report carries it to the summary, also with xdist, and the item to --junitxml.
    for holder in (report, item):
        if ("rehome_report", str(path)) not in holder.user_properties:  # of an earlier subtest
            holder.user_properties.append(("rehome_report", str(path)))


def _explain(item: pytest.Item, call: pytest.CallInfo[None], report: Any) -> None:
    if not call.excinfo:
        return
    if isinstance(call.excinfo.value, RequestError):
        report.sections.append(("Rehome", "If this refusal is intended, put the request inside "
                                "`with cluster.expect_refused(REASON)`."))
    # pytest gives an error without a traceback no line for --tb=line and the short summary.
    if getattr(report.longrepr, "reprcrash", "") is None:
        report.longrepr.reprcrash = _line_of(item, str(call.excinfo.value))


def _line_of(item: pytest.Item, message: str) -> object:
    """pytest does not export the class of the result."""
    from _pytest._code.code import ReprFileLocation
    return ReprFileLocation(str(item.path), (item.location[1] or 0) + 1, message)


def _add_properties(started: Cluster, item: pytest.Item) -> None:
    """The report of the teardown carries them to the summary and to --junitxml."""
    with suppress(Error, OSError):  # the test may have closed its cluster
        item.user_properties.extend(("rehome_fault", line) for line in started.effects())
    item.user_properties.extend(("rehome_note", note) for note in started._verdict.notes)
    if started._verdict.reruns and "cluster" not in getattr(item, "fixturenames", ()):
        item.user_properties.append(
            ("rehome_note", "this test cannot be challenged; make cluster one of its arguments"))


def pytest_terminal_summary(terminalreporter: Any) -> None:
    prefixes = {"rehome_fault": "", "rehome_note": "note: ", "rehome_challenge": "challenge: "}
    # The report of a teardown that has passed has no outcome, and has all properties.
    faults = {report.nodeid: lines for outcome in ("error", "")
              for report in terminalreporter.stats.get(outcome, ())
              if (lines := [prefixes[key] + value
                            for key, value in getattr(report, "user_properties", ())
                            if key in prefixes])}
    if faults:
        terminalreporter.section("Rehome faults")
    for test, lines in faults.items():
        terminalreporter.line("\n  ".join([test, *lines]))
    paths = {value for outcome in ("failed", "error")
             for report in terminalreporter.stats.get(outcome, ())
             for key, value in getattr(report, "user_properties", ()) if key == "rehome_report"}
    if paths:
        terminalreporter.section("Rehome reports")
        for path in sorted(paths):
            terminalreporter.line(path)


def _settings(item: pytest.Item) -> dict[str, Any]:
    """Merges the markers. That of a test overrides those of its class and module."""
    settings: dict[str, Any] = {}
    for node in item.listchain():
        for marker in node.own_markers:
            if marker.name != "rehome":
                continue
            if len(marker.args) > 1:
                raise TypeError("the topology is the only positional argument of the rehome marker")
            given = dict(zip(SETTINGS, marker.args), **marker.kwargs)
            if "topology" in given or "database" in given:
                settings.update(topology=None, database=None)
            settings.update(given)
    for key, value in settings.items():
        check_choice("rehome marker argument", key, SETTINGS)
        if key in ("topology", "database") and value and (item.path.parent / value).is_file():
            settings[key] = item.path.parent / value
    return settings


def _report_path(item: pytest.Item) -> Path:
    name = re.sub(r"[^A-Za-z0-9_]+", "-", item.name).strip("-")[:100]
    unique = zlib.crc32(item.nodeid.encode(errors="replace"))
    folder = Path(item.config.invocation_params.dir, item.config.getoption("rehome_report"))
    return folder / f"{name}-{unique:08x}.html"


def _headline(text: str) -> str:
    return "".join(filter(str.isprintable, text.partition("\n")[0][:500]))
