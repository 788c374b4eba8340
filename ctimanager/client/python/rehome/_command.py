"""Runs the `rehome` program."""
from __future__ import annotations

import os
import shutil
import subprocess
import time
from typing import Iterator, Mapping

from .errors import CommandError

__tracebackhide__ = True  # for pytest

# Unlike an explicit 30, it grows to the cluster's default deadline when a test waits.
DEFAULT_TIMEOUT: float = type("Default", (float,), {})(30)


class Hidden(str):
    """Text that may contain a password. pytest shows the variables in the frames of libraries."""

    def __repr__(self) -> str:
        return "'***'"


def variable(name: str) -> str:
    return os.environ.get(name, "").strip("\ufeff \t\r\n")


def command_line(*words: object, **options: object) -> list[str]:
    return arguments(find_program(os.environ), *words, **options)


def find_program(environment: Mapping[str, str]) -> str:
    if not (program := shutil.which("rehome", path=environment.get("PATH"))):
        raise CommandError("rehome is not in PATH; install it, add its build directory to PATH, "
                           "or set REHOME_RELAY to use a cluster on another computer")
    return program


def arguments(*words: object, **options: object) -> list[str]:
    """`one_way=True` becomes --one-way. None and False are omitted, and a list is joined."""
    line = [str(word) for word in words if word is not None]
    for name, value in options.items():
        if isinstance(value, (list, tuple)):
            value = ",".join(value)
        if value is not None and value is not False:
            line.append("--" + name.replace("_", "-") + ("" if value is True else f"={value}"))
    return line


def run(*words: str, environment: Mapping[str, str] | None = None) -> str:
    line = [find_program(environment or os.environ), *map(Hidden, words)]
    done = subprocess.run(line, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                          encoding="utf-8", errors="replace")
    if done.returncode:
        raise CommandError((done.stderr or done.stdout).strip() or describe_exit(done.returncode))
    return done.stdout


def describe_exit(status: int, who: str = "rehome") -> str:
    return f"{who} {'was killed by signal' if status < 0 else 'exited with status'} {abs(status)}"


def reap(process: subprocess.Popen[bytes], timeout: float) -> int:
    """Waits for a process, and kills it if it takes too long."""
    try:
        return process.wait(timeout)
    except subprocess.TimeoutExpired:
        process.kill()
        return process.wait()


def attempts(timeout: float) -> Iterator[None]:
    """Paces a polling loop: yields at once, then less and less often until the time is up."""
    deadline = time.monotonic() + timeout
    pause = 0.005
    yield
    while time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(2 * pause, 0.1)
        yield
