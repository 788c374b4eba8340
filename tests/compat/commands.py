"""Records what the last release's commands give to a script, and compares today's with that.

A result is the exit status, the JSON keys and their types, the CSV headings in order, and the names
of new files. Additions are accepted. Any other difference must be a row of the upgrade steps, in
the words that `check` prints. TABLE is the output of `test_commands --print`, and rehome must be in
PATH. `check` works in the current folder.
"""
import argparse
import json
import lzma
import re
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path
from typing import Any, Iterator

import commands_plan as plan
from commands_plan import Command, Session
from commands_run import SOURCE, Result, Runner

RECORD = SOURCE / "tests/compat" / plan.RELEASE / "commands.json.xz"
Record = dict[str, Any]
Difference = tuple[str, str]  # a command line and a sentence
ROW = r"^\| (`rehome [^|]*`) \| ([^|]*) \| [^|]+ \|$"  # commands, differences, what to do
ROUNDS = 5  # of each session in a record
ARTICLES = {"null": "", "array": "an ", "object": "an ", "integer": "an "}


def load() -> Record:
    record: Record = json.loads(lzma.decompress(RECORD.read_bytes()))
    record["sessions"] = {Session(tuple(s["setup"]), tuple(s["results"])): s["results"]
                          for s in record["sessions"]}
    return record


def key_differences(old: dict[str, list[str]], new: dict[str, list[str]]) -> Iterator[str]:
    missing = [path for path in old if path not in new]
    for path in missing:
        if not any(path.startswith((f"{parent}.", f"{parent}[")) for parent in missing):
            yield f"key `{path}` is missing"
    for path, types in old.items():
        if types != ["null"]:  # which says nothing about the type
            known = {*types, "integer"} if "fraction" in types else set(types)
            for name in sorted(set(new.get(path, ())) - known):
                yield f"key `{path}` can be {ARTICLES.get(name, 'a ')}{name}"


def column_differences(old: list[str], new: list[str]) -> Iterator[str]:
    kept = [name for name in old if name in new]
    yield from (f"column `{name}` is missing" for name in old if name not in new)
    if [name for name in new if name in old] != kept:
        yield "columns are " + ", ".join(f"`{name}`" for name in new)
        return
    for previous, name in zip([None, *kept], kept):
        inserted = new[new.index(previous) + 1 if previous else 0:new.index(name)]
        if inserted:
            names = ", ".join(f"`{name}`" for name in inserted)
            yield (f"columns {names} are" if inserted[1:] else f"column {names} is") + \
                f" inserted before `{name}`"


def result_differences(old: Result, new: Result) -> Iterator[str]:
    if old["status"] != new["status"]:
        yield f"The exit status is {new['status']} instead of {old['status']}."
    for name, then in old["outputs"].items():
        now = new["outputs"].get(name)
        if now is None:
            yield f"The file `{name}` is missing."
            continue
        if now.get("lines", 2) < then.get("lines", 0):
            what = "output" if name == "-" else f"file `{name}`"
            yield f"The {what} {'has only one line' if now['lines'] else 'is empty'}."
        start = "The" if name == "-" else f"In `{name}`, the"
        for text in (*key_differences(then.get("keys", {}), now.get("keys", {})),
                     *column_differences(then.get("columns", []), now.get("columns", []))):
            yield f"{start} {text}."


def argument_differences(old: Command, new: Command) -> Iterator[str]:
    before, after = plan.positionals(old), plan.positionals(new)
    pairs = [(f"option `{name}`", arg, plan.options(new).get(name))
             for name, arg in plan.options(old).items()]
    pairs += [(f"argument `{arg['name']}`", arg, after[i] if i < len(after) else None)
              for i, arg in enumerate(before)]
    for name, then, now in pairs:
        if not now:
            yield f"The {name} is missing."
        elif now["flag"] != then["flag"]:
            yield f"The {name} takes {'no' if now['flag'] else 'a'} value."
        elif now["choices"]:
            yield from (f"The {name} does not accept `{choice}`."
                        for choice in then["choices"].split()
                        if choice not in now["choices"].split())
    for i, arg in enumerate(after):
        if arg["required"] and not (i < len(before) and before[i]["required"]):
            yield f"The argument `{arg['name']}` is required."


def table_differences(old: list[Command], new: list[Command]) -> Iterator[Difference]:
    commands = {plan.title(command): command for command in new}
    for command in old:
        title = plan.title(command)
        if title not in commands:
            yield title, "The command is missing."
        else:
            yield from ((title, text) for text in argument_differences(command, commands[title]))


def differences(old: Record, new: Record) -> Iterator[Difference]:
    """Compares the tables, and the lines that both have run after the same setup."""
    yield from table_differences(old["table"], new["table"])
    for session in old["sessions"].keys() & new["sessions"].keys():
        for line, result in new["sessions"][session].items():
            yield from ((line, text)
                        for text in result_differences(old["sessions"][session][line], result))


def upgrade_steps(path: Path, version: str) -> set[Difference]:
    """Returns the differences that the page lists in its section for that version, if any."""
    text = path.read_text().partition(f"\n## From {version}\n")[2].partition("\n## ")[0]
    return {(line, sentence) for lines, sentences in re.findall(ROW, text, re.MULTILINE)
            for line in re.findall(r"`([^`]*)`", lines)
            for sentence in re.split(r"(?<=\.) ", sentences)}


def print_rows(heading: str, rows: set[Difference]) -> None:
    if rows:
        print(heading, *(f"| `{line}` | {text} |" for line, text in sorted(rows)), sep="\n")


def common(results: list[Result]) -> Result:
    """Keeps the files and keys that occur in every round, with all their types. Others depend on a
    race, such as the one that makes a starting phone register with its backup first."""
    outputs = {}
    for name, output in results[0]["outputs"].items():
        if all(name in result["outputs"] for result in results):
            outputs[name] = output
            if "lines" in output:
                output["lines"] = min(result["outputs"][name]["lines"] for result in results)
            if "keys" in output:
                rounds = [result["outputs"][name]["keys"] for result in results]
                output["keys"] = {path: sorted({kind for keys in rounds for kind in keys[path]})
                                  for path in rounds[0] if all(path in keys for keys in rounds)}
    [status] = {result["status"] for result in results}
    return {"status": status, "outputs": outputs}


def record(options: argparse.Namespace) -> bool:
    table = json.loads(options.table.read_bytes())
    version = subprocess.check_output(["rehome", "--version"], text=True).split()[1]
    planned = sorted(set(plan.sessions(table)))
    sessions = []
    with tempfile.TemporaryDirectory() as place:
        for number, session in enumerate(planned, 1):
            print(f"session {number} of {len(planned)}", end="\r", file=sys.stderr)
            rounds = [Runner(Path(place)).run(session) for _ in range(ROUNDS)]
            results = {line: common([one[line] for one in rounds]) for line in session.lines}
            sessions.append({"setup": session.setup, "results": results})
    text = json.dumps({"version": version, "table": table, "sessions": sessions}, indent=1)
    RECORD.write_bytes(lzma.compress(text.encode()))
    return True


def new_sessions(table: list[Command], recorded: set[Session]) -> set[Session]:
    """Returns the lines of today's plan that the release did not have."""
    known = {(session.setup, line) for session in recorded for line in session.lines}
    sessions = (Session(setup, tuple(line for line in lines if (setup, line) not in known))
                for setup, lines in plan.sessions(table))
    return {session for session in sessions if session.lines}


def select(sessions: set[Session], options: argparse.Namespace) -> list[Session]:
    part, parts = map(int, options.part.split("/"))
    return [session for session in sorted(sessions)
            if zlib.crc32(session.lines[0].encode()) % parts == part - 1
            and any(options.only in line for line in session.lines)]


def check(options: argparse.Namespace) -> bool:
    table = json.loads(options.table.read_bytes())
    release = load()
    recorded = set(release["sessions"])
    # New lines run too, so that their examples work and the next release can be recorded.
    sessions = recorded | new_sessions(table, recorded)
    today = {session: Runner(Path.cwd()).run(Session(session.setup, tuple(
        line for line in session.lines if options.only in line)))
        for session in select(sessions, options)}
    ran = {line: result for results in today.values() for line, result in results.items()}
    steps = upgrade_steps(options.upgrading, release["version"])
    failed = {(line, f"The example exits with {ran[line]['status']}: {ran[line]['errors']}")
              for line in map(plan.example, table) if line in ran and ran[line]["status"]}
    print_rows("These examples fail:", failed)
    found = set(differences(release, {"table": table, "sessions": today}))
    unlisted = found - steps
    print_rows(f"Differences from {release['version']}:", unlisted)
    if unlisted:
        print(f"Undo them, or put each row once under 'From {release['version']}' in "
              f"{options.upgrading.name}, with a third cell that tells users what to do.")
    elsewhere = {line for session in sessions for line in session.lines} - ran.keys()
    untrue = {row for row in steps - found if row[0] not in elsewhere}
    print_rows(f"These rows of {options.upgrading.name} are not true:", untrue)
    if not ran:
        print(f"No command line of this part contains '{options.only}'.")
    print(f"ran {len(ran)} command lines in {len(today)} of {len(sessions)} sessions")
    return bool(ran) and not failed and not unlisted and not untrue


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(required=True)
    for function in record, check:
        commands.add_parser(function.__name__).set_defaults(function=function)
    commands.choices["record"].add_argument("table", type=Path)
    checker = commands.choices["check"]
    checker.add_argument("table", type=Path)
    checker.add_argument("--part", default="1/1", help="2/8 is the second of eight parts")
    checker.add_argument("--only", default="", help="run only the lines that contain this text")
    checker.add_argument("--upgrading", type=Path, default=SOURCE / "docs/reference/upgrading.md")
    options = parser.parse_args()
    sys.exit(0 if options.function(options) else 1)


if __name__ == "__main__":
    main()
