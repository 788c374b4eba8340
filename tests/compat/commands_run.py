"""Runs a session, and describes what each of its command lines gives to a script."""
import csv
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import json_keys
from commands_plan import Session

# "status", and "outputs": a description of standard output ("-") and of each new file, by name.
Result = dict[str, Any]
SOURCE = Path(__file__).resolve().parents[2]
# The files of the run directory that the manual offers to users.
RUN_FILES = ("cluster.db", "*.log", "*.rec", "keys/users/*", "keys/nodes/*")
USAGE_ERROR = 2
SERVERS = ("rehome console", "rehome class")


def describe(data: bytes, is_csv: bool) -> dict[str, Any]:
    """Returns the CSV headings, the JSON keys, or else the number of lines up to two."""
    other = {"lines": 2 if b"\0" in data else min(len(data.splitlines()), 2)}
    if is_csv:
        return {"columns": next(csv.reader(data.decode("utf-8-sig").splitlines()), [])}
    if not data.startswith((b"{", b"[")):
        return other
    text = data.decode(errors="replace")
    try:
        return {"keys": json_keys.types(json.loads(text))}
    except ValueError:
        pass
    try:
        objects = [json.loads(line) for line in text.splitlines()]
    except ValueError:
        return other
    # In JSON Lines, each type of event has its own keys.
    keys: dict[str, list[str]] = {}
    for item in objects:
        path = f'select(.event == "{item["event"]}")' if "event" in item else "."
        json_keys.types(item, path, keys)
    return {"keys": keys}


def activity(pids: list[int]) -> list[list[str]] | None:
    """Returns the context switches of each thread, or None if one of them is not asleep."""
    switches = []
    for pid in pids:
        for path in Path(f"/proc/{pid}/task").glob("*/status"):
            try:
                status = path.read_text()
            except OSError:
                return None
            if re.search(r"^State:\s+[RD]", status, re.MULTILINE):
                return None
            switches.append(re.findall(r"ctxt_switches:\s+(\d+)", status))
    return switches


class Runner:
    """Works in the folder `place`, which also has the run directory."""

    def __init__(self, place: Path) -> None:
        self.folder = place / "session"
        self.run_directory = place / "rehome" / "rehome"
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith("REHOME_")}
        self.environment.update(XDG_RUNTIME_DIR=str(place), REHOME_COMMIT="0123456789ab",
                                XDG_STATE_HOME=str(self.folder / "state"))

    def execute(self, line: str) -> "subprocess.CompletedProcess[bytes]":
        """A server is stopped when it has printed its address."""
        serves = line.startswith(SERVERS)
        with subprocess.Popen(["bash", "-c", line], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as process:
            if serves and process.stdout and process.stdout.readline():
                process.terminate()
            output, errors = process.communicate()
        return subprocess.CompletedProcess(line, process.returncode, output, errors)

    def ask(self, words: str) -> Any:
        answer = self.execute(f"rehome {words}")
        if answer.returncode:
            raise RuntimeError(f"rehome {words}: {answer.stderr.decode()}")
        return json.loads(answer.stdout)

    def quiesce(self) -> None:
        """Waits until the cluster has no message in transit, so that the next command cannot
        overtake the effects of the last. That is so if no thread runs between two samples."""
        if not self.run_directory.exists():
            return
        pids = [program["pid"] for program in self.ask("status --programs")["programs"]
                if program["pid"]]
        while (before := activity(pids)) is None or before != activity(pids):
            time.sleep(0.002)

    def prepare(self, line: str) -> None:
        done = self.execute(line)
        if done.returncode:
            raise RuntimeError(f"{line}: exit status {done.returncode}: {done.stderr.decode()}")
        if line.startswith(("rehome up", "rehome start-app")):
            while not all(app["provider"] for app in self.ask("applications --json")):
                time.sleep(0.01)
        self.quiesce()

    def files(self) -> dict[str, Path]:
        found = {str(Path(folder, name).relative_to(self.folder)): Path(folder, name)
                 for folder, _, names in os.walk(self.folder) for name in names
                 if not name.endswith(("-wal", "-shm"))}
        for pattern in RUN_FILES:
            found.update((f"RUN_DIRECTORY/{path.relative_to(self.run_directory)}", path)
                         for path in self.run_directory.glob(pattern))
        return found

    def observe(self, line: str) -> Result:
        before = self.files()
        done = self.execute(line)
        outputs = {"-": describe(done.stdout, bool(re.search(r" --csv|admin export", line)))}
        if outputs["-"].get("lines"):
            outputs["-"]["lines"] = 1  # a message can become shorter
        for name, path in sorted(self.files().items()):
            if name not in before:
                # Hashes and times in names differ between runs, and a cluster is still writing.
                outputs[re.sub(r"[0-9a-f]{16,}|\d{6,}", "*", name)] = describe(
                    path.read_bytes() if path.is_relative_to(self.folder) else b"",
                    name.endswith(".csv"))
        return {"status": done.returncode, "outputs": outputs, "errors": done.stderr.decode()}

    def run(self, session: Session) -> dict[str, Result]:
        self.folder.mkdir()
        (self.folder / "docs").symlink_to(SOURCE / "docs")
        (self.folder / "compat").symlink_to(SOURCE / "tests/compat")
        try:
            for line in session.setup:
                try:
                    self.prepare(line)
                except (KeyError, RuntimeError) as error:
                    sys.exit(f"`{line}`, or a query that waits for it, has changed: {error!r}")
            results = {}
            for line in session.lines:
                results[line] = self.observe(line)
                if results[line]["status"] != USAGE_ERROR and line != session.lines[-1]:
                    self.quiesce()
            return results
        finally:
            if self.run_directory.exists():
                self.execute("rehome down --discard")
            shutil.rmtree(self.folder)
