"""The rounds and checks of scripts/soak. The method is described in docs/internals/soak.md."""
from __future__ import annotations

import argparse
import json
import random
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any, Callable

import rehome
from faults import CYCLE, KINDS, ROUTER, Fault, Status, schedule
from load import HERE, JAR, PATIENCE_S, Failure, Jtapi, Sipp

SPEED = 10
WARM_UP_TENTHS = 3
SYMPTOM_S = 30
SURVIVORS = ("phones", ROUTER, "ccm4:callmanager", "ccm4:ctimanager")
CHANGE_LOGS = ("rehomechange", "rehomeobjectchange", "sqlite_sequence")
MIB = 1024

# A figure's value, and the function that computes its limit from the value after the warm-up.
Sample = dict[str, tuple[int, Callable[[int], int]]]


def wait_until(problems: Callable[[], list[str]], seconds: int = PATIENCE_S) -> list[str]:
    """Waits until there are no problems. Returns those that remain at the deadline."""
    deadline = time.monotonic() + seconds
    pause = 0.05
    while (found := problems()) and time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(1.2 * pause, 1)
    return found


def sample_process(name: str, pid: int, extra_kib: int = 0) -> Sample:
    status = dict(re.findall(r"(\w+):\s+(\d+)", Path(f"/proc/{pid}/status").read_text()))
    memory, threads = int(status["RssAnon"]), int(status["Threads"])
    descriptors = len(list(Path(f"/proc/{pid}/fd").iterdir()))
    return {f"{name} memory, KiB": (memory, lambda n: n + n // 10 + 512 + extra_kib),
            f"{name} descriptors": (descriptors, lambda n: n + 2),
            f"{name} threads": (threads, lambda n: n)}


def sample_disk(directory: Path) -> Sample:
    """Logs grow until they wrap or rotate, so their limits are those of docs/reference/files.md."""
    kib: Counter[str] = Counter()
    logs: Counter[str] = Counter()
    others = 0
    for file in directory.rglob("*"):
        size = file.stat().st_blocks // 2
        if file.suffix == ".rec":
            logs[file.name.partition(".")[0]] += 1
            kib["events"] += size
        elif file.name.startswith("alarms.log"):
            kib["alarms"] += size
        elif file.name.startswith("cluster.db"):
            kib["wal"] += size if file.name.endswith("-wal") else 0
        else:
            kib["other"] += size
            others += 1
    events_max = sum(17 * MIB + (32 * MIB if n > 1 else 0) for n in logs.values())
    return {"event logs, KiB": (kib["events"], lambda _: events_max),
            "event logs of one program": (max(logs.values()), lambda _: 17),
            "alarm logs, KiB": (kib["alarms"], lambda _: 9 * MIB),
            # SQLite reuses this file after 1,000 pages.
            "write-ahead log, KiB": (kib["wal"], lambda _: 5 * MIB),
            "other files, KiB": (kib["other"], lambda n: n + 64),
            "other files": (others, lambda n: n)}


class Soak:
    def __init__(self, stack: ExitStack, work: Path, seed: int) -> None:
        self.random = random.Random(seed)
        self.results: list[tuple[str, list[str]]] = []
        self.counts: Counter[str] = Counter()
        self.faults = schedule(self.random)
        self.injected: Counter[str] = Counter()
        self.effective: Counter[str] = Counter()
        self.spent_ms: Counter[str] = Counter()
        self.doing = "start"
        self.first: dict[str, int] = {}
        self.cluster = stack.enter_context(
            rehome.Cluster(HERE / "topology.lua", speed=SPEED, strict=False))
        uri = (self.cluster.directory / "cluster.db").as_uri() + "?mode=ro"
        self.database = stack.enter_context(closing(sqlite3.connect(uri, PATIENCE_S, uri=True)))
        self.database.row_factory = sqlite3.Row
        # The first member of each device's group comes last, and replaces the others.
        self.homes = dict(self.query("""
                SELECT d.name, n.name FROM device d
                JOIN devicepool p ON p.pkid = d.fkdevicepool
                JOIN callmanagergroupmember m ON m.fkcallmanagergroup = p.fkcallmanagergroup
                JOIN callmanager c ON c.pkid = m.fkcallmanager
                JOIN processnode n ON n.pkid = c.fkprocessnode ORDER BY m.priority DESC"""))
        self.expected = self.configuration()
        self.jtapi = stack.enter_context(closing(Jtapi(self.cluster, work)))
        self.jtapi.ask("start")
        self.bridge = self.jtapi.bridge()
        self.sipp = Sipp(self.cluster, work)
        self.writer = stack.enter_context(ThreadPoolExecutor(1))

    def check(self, name: str, problems: list[str]) -> None:
        self.results.append((name, problems))
        if problems:
            print(f"FAILED {name}:", *problems[:10], sep="\n  ", flush=True)

    def query(self, sql: str) -> list[Any]:
        return self.database.execute(sql).fetchall()

    def configuration(self) -> dict[str, dict[str, Any]]:
        """Returns all rows, named by their table and key. Version stamps change with each write."""
        rows = {}
        for table, in self.query("SELECT name FROM sqlite_master WHERE type = 'table'"):
            for row in [dict(row) for row in self.query(f"SELECT * FROM {table}")]:
                row.pop("versionstamp", None)
                if table not in CHANGE_LOGS:
                    key = row["name"] if table == "device" else row.get("pkid", row)
                    rows[f"{table} {key}"] = row
        return rows

    def programs(self, fault: Fault | None = None) -> dict[str, int]:
        """Returns the process IDs. Only the victims of the fault may be down, and only through it.

        Nothing restarts by itself, so a program that has ended since the last call is still down.
        """
        victims, ending = (fault.down, fault.ending) if fault else ((), "")
        programs = json.loads(self.cluster.run("status", programs=True))["programs"]
        for program in programs:
            name, down = program["name"], program["state"] == "down"
            if down != (name in victims) or down and ending not in program["end"]:
                raise Failure(f"{name} is {program['state']}: {program['end']}")
        return {program["name"]: program["pid"] for program in programs}

    def write(self, phone: str, text: str) -> None:
        """Changes a phone, and makes all CallManagers read the dial plan again."""
        self.cluster.run("admin add translation 7XXX --calledpartytransformationmask 1XXX")
        self.cluster.run("admin change phone", phone, description=text)
        self.cluster.run("admin remove translation 7XXX")
        self.expected[f"device {phone}"]["description"] = text
        self.counts["database writes"] += 3

    def round(self) -> None:
        """No random choice depends on the state of the cluster, so a seed repeats the schedule."""
        self.counts["rounds"] += 1
        draw = self.random
        kind, fault = next(self.faults)
        self.doing = f"round {self.counts['rounds']} ({', '.join(fault.begin)})"
        phone = f"SEP00000000{draw.randint(1, 4)}00{draw.randint(1, 9)}"
        text = f"round {self.counts['rounds']}"
        start = time.monotonic()
        if not fault.at_once:
            self.recover(fault)
        write = self.writer.submit(self.write, phone, text) if draw.random() < 0.2 else None
        time.sleep(draw.uniform(0, 0.05))
        for command in fault.begin:
            self.cluster.run(command)
        self.injected[kind] += 1
        if fault.needs_write:
            self.writer.submit(self.write, phone, text + ", missed").result()
        if wait_until(lambda: [] if fault.symptom(self.cluster.status()) else [kind], SYMPTOM_S):
            self.check(self.doing, [f"no effect within {SYMPTOM_S} s"])
        else:
            self.effective[kind] += 1
        time.sleep(draw.uniform(0, 0.4))
        self.programs(fault)
        for command in fault.end:
            self.cluster.run(command)
        if write:
            write.result()
        if draw.random() < 0.7:
            time.sleep(draw.uniform(0.2, 0.8))
            self.recover(fault)
        self.spent_ms[kind] += int(1000 * (time.monotonic() - start))

    def recover(self, fault: Fault) -> None:
        """Waits until programs and links are up, and the symptom of that fault is absent."""
        def problems() -> list[str]:
            status = self.cluster.status()
            return self.recovering(status) + ["the symptom remains"] * fault.symptom(status)

        if found := wait_until(problems):
            raise Failure("the cluster did not recover: " + ", ".join(found[:10]))

    def recovering(self, status: Status) -> list[str]:
        self.programs()
        return ([f"{p['name']} is {p['state']}" for p in status["programs"]
                 if p["state"] != "ready" and not p["name"].startswith("app:")]
                + [f"no link from {link['from']} to {link['to']}" for link in status["links"]
                   if not link["in_service"]]
                + [f"{stale['node']} is stale" for stale in status["stale"]]
                + [f"{p['name']} is in Code Yellow" for p in status["programs"]
                   if p.get("code_yellow")])

    def unsettled(self) -> list[str]:
        status, report = self.cluster.status(), self.jtapi.ask("report")
        problems = self.recovering(status)
        for device in status["devices"]:
            name, home = device["name"], self.homes[device["name"]]
            nodes = [at["node"] for at in device["at"] if at["state"] == "registered"]
            if nodes != [home] or device["phone"] and device["phone"]["state"] != "registered":
                problems.append(f"{name} is not home at {home}: {device['at']}, {device['phone']}")
            problems += [f"{name} has {call}" for at in device["at"] for call in at["calls"]]
        problems += [f"the trunk has {call}" for call in status["trunks"][0]["calls"]]
        problems += [f"JTAPI sees {dn} out of service" for dn in report["out_of_service"]]
        return problems + [f"JTAPI sees {report['calls']} calls"] * (report["calls"] > 0)

    def completed(self) -> Counter[str]:
        counts = self.sipp.completed()
        counts.update(self.jtapi.ask("report")["completed"])
        return counts

    def tenth(self, number: int, rounds: int) -> None:
        before = self.completed()

        def stalled() -> list[str]:
            return [f"no {name}" for name, n in self.completed().items() if n == before[name]]

        for _ in range(rounds):
            self.round()
        # A few rounds can pass without a call of each kind, so a short run waits for them.
        self.check(f"load in tenth {number}", stalled() if rounds >= 50 else wait_until(stalled))

    def rest(self, when: str) -> Sample:
        """Stops the calls, checks the cluster and measures it."""
        self.jtapi.ask("stop")
        self.sipp.toggle_calls()
        self.check(f"devices home and in service, no calls {when}", wait_until(self.unsettled))
        pids = self.programs()
        parent = Path(f"/proc/{pids['phones']}/stat").read_text().rpartition(")")[2].split()[1]
        # The supervisor has a 64 KiB buffer for each event log, and their number is checked below.
        logs = self.growth("event logs", len(list(self.cluster.directory.glob("*.rec"))))
        sample = sample_process("supervisor", int(parent), 64 * logs)
        for name in SURVIVORS:
            sample |= sample_process(name, pids[name])
        if self.jtapi.bridge() != self.bridge:
            raise Failure("the bridge has been replaced")
        sample |= sample_process("bridge", self.bridge)
        sample |= sample_process("JVM", self.jtapi.process.pid)
        sample["JVM memory, KiB"] = self.jtapi.ask("heap")["bytes"] // 1024, lambda n: n + 512
        # The pool of observer threads grows with bursts of events and shrinks when idle.
        sample["JVM threads"] = sample["JVM threads"][0], lambda n: n + 10
        # The database keeps a row for each change.
        (size, rows), = self.query("""
            SELECT page_count * page_size,
                   (SELECT count(*) FROM rehomechange) + (SELECT count(*) FROM rehomeobjectchange)
            FROM pragma_page_count, pragma_page_size""")
        changes = self.growth("changes", rows)
        sample["database, KiB"] = size // 1024, lambda n: n + 64 + changes // 8
        return sample | sample_disk(self.cluster.directory)

    def growth(self, name: str, value: int) -> int:
        """Returns how much a figure has grown since it was first given."""
        return value - self.first.setdefault(name, value)

    def check_database(self) -> None:
        self.check("integrity_check",
                   [row[0] for row in self.query("PRAGMA integrity_check") if row[0] != "ok"])
        self.check("foreign_key_check",
                   [str(tuple(row)) for row in self.query("PRAGMA foreign_key_check")])
        for n in range(1, 5):  # a kill can separate a forwarding from its cancellation
            self.cluster.run("set-line", f"{n}001", cfa="off")
        actual = self.configuration()
        self.check("configuration", [f"{key}: {actual.get(key)}, expected {self.expected.get(key)}"
                                     for key in sorted({*actual, *self.expected})
                                     if actual.get(key) != self.expected.get(key)])

    def check_faults(self) -> None:
        print(f"\n{'':30}{'injected':>9}{'effective':>10}{'ms each':>9}")
        for kind in KINDS:
            print(f"{kind:30}{self.injected[kind]:9}{self.effective[kind]:10}"
                  f"{self.spent_ms[kind] // max(self.injected[kind], 1):9}")
        missing = [kind for kind in KINDS if not self.effective[kind]]
        if self.counts["rounds"] >= CYCLE:
            self.check("all kinds of fault", [f"no {kind} had an effect" for kind in missing])
        elif missing:
            print(f"Not tested, because that needs {CYCLE} rounds: {', '.join(missing)}.")

    def run(self, rounds: int) -> None:
        start = time.monotonic()
        for tenth in range(1, 11):
            self.tenth(tenth, rounds * tenth // 10 - self.counts["rounds"])
            done = self.completed()
            print(f"round {self.counts['rounds']} of {rounds}, {time.monotonic() - start:.0f} s:",
                  ", ".join(f"{sum(n for name, n in done.items() if name.startswith(kind))} {kind}"
                            for kind in ("JTAPI calls", "trunk calls", "SIP registrations")),
                  flush=True)
            if tenth == WARM_UP_TENTHS:
                warm = self.rest("after the warm-up")
                self.jtapi.ask("start")
                self.sipp.toggle_calls()
        end = self.rest("at the end")
        self.check("no program ended by itself", [])  # otherwise programs() has raised Failure
        self.check_database()
        self.check_faults()
        print()
        for name, count in [*self.counts.items(), *sorted(self.completed().items())]:
            print(f"{name:30}{count:9}")
        print(f"\n{'':30}{'warm':>9}{'end':>9}{'limit':>9}")
        table = {name: (warm[name][0], n, limit(warm[name][0])) for name, (n, limit) in end.items()}
        for name, figures in table.items():
            print(f"{name:30}" + "".join(f"{n:9}" for n in figures))
        files = [row for name, row in table.items() if "KiB" in name and "memory" not in name]
        print(f"{'run directory, KiB':30}" + "".join(f"{sum(column):9}" for column in zip(*files)))
        for name, (_, value, limit) in table.items():
            self.check(name, [f"{value} exceeds {limit}"] if value > limit else [])


def main() -> int:
    parser = argparse.ArgumentParser("scripts/soak", add_help=False)
    parser.add_argument("--rounds", type=int, default=1000, metavar="N")
    parser.add_argument("--seed", type=int, default=1, metavar="S")
    options = parser.parse_args()
    if options.rounds < 10:
        parser.error("--rounds must be at least 10")
    missing = [name for name in ("java", "javac", "sipp") if not shutil.which(name)]
    missing += [str(file) for file in (JAR, JAR.with_name("rehome")) if not file.exists()]
    if missing:
        parser.error(f"cannot find {', '.join(missing)}; see --help")
    for number in signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, signal.default_int_handler)
    print(f"soak: {options.rounds} rounds, seed {options.seed}", flush=True)
    with ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="rehome-soak-")))
        soak = Soak(stack, work, options.seed)
        try:
            soak.run(options.rounds)
        except (Failure, rehome.Error, sqlite3.Error, OSError) as error:
            soak.check(soak.doing, [str(error)])
        failed = sum(bool(problems) for _, problems in soak.results)
        if failed:
            kept = tempfile.mkdtemp(prefix="rehome-soak-failed-")
            for directory in work, soak.cluster.directory:
                subprocess.run(["cp", "-a", f"{directory}/.", kept])
            print(f"The logs and the database are in {kept}.")
    print(f"{len(soak.results) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
    except (Failure, rehome.Error, subprocess.CalledProcessError) as error:
        print(f"soak: cannot start: {error}", file=sys.stderr)
        sys.exit(2)
