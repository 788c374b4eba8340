"""Derives command lines from the command table, which `test_commands --print` writes.

Each command contributes its example, the example with each flag that selects a format, the example
with each choice of its first argument, a wrong subject, a wrong value for each positional argument,
and an unknown option. The tables here say what the lines need, and add outputs that no example has.
"""
import json
import re
import shlex
import subprocess
from typing import Any, NamedTuple

Command = dict[str, Any]


class Session(NamedTuple):
    """Shell command lines that run in a new folder. Only the results of `lines` are compared."""
    setup: tuple[str, ...]
    lines: tuple[str, ...]


RELEASE = "fdede43e"  # the folder of the last release
FORMATS = ("json", "csv")
SCENARIO = ("rehome new scenario first",)
FAILING = "echo \"cluster('three-nodes'):phone('1001'):wait_for_node 'ccm3'\" >failing.lua"
LESSON = f"compat/{RELEASE}/lesson.lua --answers compat/{RELEASE}/answers.txt"
BUNDLE = (*SCENARIO, "rehome run first.lua")
# It has an application, a past call, a call in progress and a fault, so that lists are not empty.
BUSY = (
    "rehome up examples --management",
    "rehome start-app ivr --ctimanagers ccm1,ccm2",
    "rehome app ivr open CTIP_6001",
    "rehome phone 1005 call 1006",
    "rehome phone 1006 answer",
    "rehome phone 1006 hangup",
    "rehome phone 1002 call 6001",
    "rehome app ivr answer CTIP_6001",
    "rehome kill ccm3:callmanager",
)
# These do not change the cluster, so they share one.
READERS = ("admin", "alarms", "applications", "apply", "cdr", "console", "env", "events", "live",
           "metrics", "pcap", "platform", "reaches", "report", "save", "shell", "sql", "status",
           "trace", "why")
# Other commands get a new cluster, and the setup in tests/lib/verb_setup.c.
OWN_SETUP = {
    **dict.fromkeys(("audit", "bench", "class", "completion", "drill", "explore", "import",
                     "lesson", "manual", "mutants", "new", "process", "reference", "up"), ()),
    **dict.fromkeys(("clauses", "compare", "ladder", "replay"), BUNDLE),
    "run": (*SCENARIO, FAILING),
    "down": ("rehome up --nodes 1", "rehome admin add partition Unsaved"),
}
MORE = {
    "admin": ("checklist ivr --json", "depends devicepool devices --json", "kinds --json",
              "show phone SEP000000000001 --json", "show phone SEP99999", "list wrong"),
    "audit": ("two-groups --json --junit audit.xml",),
    "explore": ("--seeds 1..2 --out seeds.jsonl",),
    "lesson": (f"{LESSON} --export grades.csv", f"{LESSON} --export grades.json"),
    "process": ("--json",),
    "run": ("failing.lua --json --junit junit.xml --summary summary.md",
            "first.lua --full-bundles --repeat 2 --tap", "first.lua --host=real --retry-unknown 5"),
    "status": ("--programs", "--film 0"),
    "trace": ("--json",),
    "why": ("ivr --json", "1002 --json", "ccm3 --json", "1001 --from 1005 --json", "wrong"),
}


def title(command: Command) -> str:
    subject = "" if command["subject"] == "cluster" else f"{command['subject']} NAME "
    return f"rehome {subject}{command['name']}"


def example(command: Command) -> str:
    text: str = command["example"]
    return text if "rehome " in text else f"rehome {text}"


def options(command: Command) -> dict[str, Command]:
    return {"--" + arg["name"]: arg for arg in command["args"] if arg["option"]}


def positionals(command: Command) -> list[Command]:
    return [arg for arg in command["args"] if not arg["option"]]


def example_words(command: Command) -> list[str]:
    """Omits what the example asks of the shell, such as a redirection."""
    return shlex.split(re.findall(r"rehome [^>)]*", example(command))[0])


def with_argument(command: Command, position: int, value: str) -> str:
    """Returns the example with another value for one positional argument."""
    words = example_words(command)
    start = len(title(command).split())
    end = next((i for i, word in enumerate(words) if word.startswith("--")), len(words))
    given = words[start:end]
    given[position:position + 1] = [value]
    return shlex.join(words[:start] + given + words[end:])


def right_lines(command: Command) -> list[str]:
    lines = [example(command)]
    lines += [f"{lines[0]} --{name}" for name in FORMATS
              if f"--{name}" in options(command) and f"--{name}" not in lines[0]]
    for first in positionals(command)[:1]:
        lines += [with_argument(command, 0, choice) for choice in first["choices"].split()]
    if command["subject"] == "cluster":
        lines += [f"{title(command)} {words}" for words in MORE.get(command["name"], ())
                  if all(name in options(command) or command["name"] == "admin"
                         for name in re.findall(r"--[a-z-]+", words))]
    return list(dict.fromkeys(lines))


def wrong_lines(command: Command) -> list[str]:
    lines = [with_argument(command, i, arg["wrong"]) for i, arg in enumerate(positionals(command))]
    words = example_words(command)
    if command["subject"] != "cluster":
        lines.append(shlex.join([*words[:2], "99999", *words[3:]]))
    return [*dict.fromkeys(lines), shlex.join([*words, "--wrong"])]


def admin_session() -> Session:
    """Exports and lists each type of object. The database has one of each, except a certificate."""
    kinds = json.loads(subprocess.check_output(["rehome", "admin", "kinds", "--json"]))
    setup = (f"xz -dc compat/{RELEASE}/cluster.db.xz >cluster.db",
             "rehome up --database cluster.db",
             "rehome admin add usercert ivr --file ivr.pem")
    return Session(setup, tuple("rehome admin " + operation.format(kind["kind"])
                                for kind in kinds for operation in ("export {}", "list {} --json")))


def sessions(table: list[Command]) -> list[Session]:
    result = [admin_session()]
    readers: list[str] = []
    for command in table:
        name = command["name"] if command["subject"] == "cluster" else None
        if name in READERS:
            readers += right_lines(command)
            continue
        cluster = (f"rehome up {command['topology']}", *("rehome " + s for s in command["setup"]))
        result += [Session(OWN_SETUP.get(name or "", cluster), (line,))
                   for line in right_lines(command)]
    wrong = [line for command in table for line in wrong_lines(command)]
    return [Session(BUSY, tuple(readers)), Session(BUNDLE + BUSY, tuple(wrong)), *result]
