"""A turn on a running cluster, through its relay. Spawned programs run on this computer."""
from __future__ import annotations

import hashlib
import json
import os
import shlex
import tempfile
import threading
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any, Mapping

from ._command import DEFAULT_TIMEOUT, attempts, variable
from ._process import Process
from ._relay import RelayChannel, connections
from .errors import CommandError, InvalidRequest

__tracebackhide__ = True  # for pytest
SECRETS = ("REHOME_RELAY_TOKEN", "REHOME_TOKEN", "REHOME_USER", "REHOME_PASSWORD")

_turns: set[int] = set()  # the threads that have one


class Remote(ExitStack):
    def __init__(self, address: str, topology: object, **wanted: object) -> None:
        super().__init__()
        self.address, self._token = address, variable("REHOME_RELAY_TOKEN")
        self.name = address.partition("?")[0]
        self.processes: dict[str, Process] = {}
        if not self._token:
            raise InvalidRequest("REHOME_RELAY is set, so a Cluster needs REHOME_RELAY_TOKEN; copy "
                                 "it from 'rehome env', or unset REHOME_RELAY for a local cluster")
        if threading.get_ident() in _turns:
            raise InvalidRequest("the relay has only one cluster; close the other Cluster first")
        with ExitStack() as undo:
            undo.callback(RelayChannel(address, token=self._token, exclusive=True).finish)
            self._check(str(topology or ""), wanted)
            self._ask("clear-faults")
            self.since = max((a["time"] for a in json.loads(self._ask("alarms", "--json"))),
                             default="")
            self.push(undo.pop_all())
        _turns.add(threading.get_ident())
        self.callback(_turns.discard, threading.get_ident())
        self.directory = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="rehome-")))
        self.callback(self._ask, "clear-faults")
        # A provider from rehome.connect() must not keep its devices during the next test.
        self.callback(lambda old: [c.interrupt() for c in connections - old], connections.copy())

    def run(self, command: str = "", *words: str) -> str:
        process = self.processes.get(words[0]) if words else None
        if not process or not process.prepare(command):
            return self._ask(command, *words)
        with suppress(CommandError):  # it need not be connected
            self._ask("kill" if command == "restart" else command, words[0])
        process.inject(command)
        return ""

    def spawn(self, name: str, command: str | list[str], env: Mapping[str, str], cwd: object,
              user: str | None, password: str | None, hosts: list[str] | None) -> tuple[Any, ...]:
        """Returns the arguments of Program."""
        if user and password is None:
            password = variable("REHOME_PASSWORD")
            if not password or variable("REHOME_USER").lower() not in ("", user.lower()):
                raise InvalidRequest("spawn: give password=, or use "
                                     f"'rehome env --user {shlex.quote(user)}'")
        if (old := self.processes.get(f"app:{name}")) and not old.exit_reason():
            raise CommandError(f"spawn: there is an application {name} already; use another name")
        (placeholder := RelayChannel(self.address, name=name)).finish()  # creates the fault target
        name = placeholder.hello["name"]
        if not any((p["name"], p["state"]) == (f"app:{name}", "down") for _ in attempts(15)
                   for p in json.loads(self._ask("status", "--programs"))["programs"]):
            raise CommandError(f"spawn: another application has taken the name {name}")
        events = self._send("events", name, "--follow")
        self.callback(events.finish)
        for _ in range(skipped := self._ask("events", name).count("\n")):  # of earlier tests
            next(events.messages)
        env = {"PYTHONUNBUFFERED": "1", "PYTHONIOENCODING": "utf-8",
               **{key: value for key, value in os.environ.items() if key not in SECRETS},
               "REHOME_RELAY": self.address, "REHOME_APP": name,
               "REHOME_CTIMANAGERS": ",".join(hosts or placeholder.hello["ctimanagers"]),
               **({"REHOME_USER": user, "REHOME_PASSWORD": str(password)} if user else {}), **env}
        process = Process(f"app:{name}", command, self.directory / f"app-{name}.log", cwd=cwd,
                          env=env)
        self.processes[f"app:{name}"] = process
        self.callback(process.kill)
        return events, name, skipped

    def _send(self, *words: str) -> RelayChannel:
        """Each command has a connection, so that an interrupted one leaves no response behind."""
        channel = RelayChannel(self.address, token=self._token)
        channel.send({"command": words}, DEFAULT_TIMEOUT)
        return channel

    def _ask(self, *words: str) -> str:
        channel = self._send(*words)
        try:
            response = next(channel.messages)
        finally:
            channel.finish()
        if response["status"]:
            raise CommandError((response["error"] or response["output"]).strip())
        return str(response["output"])

    def _check(self, topology: str, wanted: dict[str, Any]) -> None:
        status = json.loads(self._ask("status", "--json"))
        wrong = [f"{k}={v}" for k, v in wanted.items() if v is not None and v != status.get(k)]
        name = status["topology"]["name"]
        if (_digest(Path(topology)) != status["topology"].get("sha256")
                if os.path.isfile(topology) else topology not in ("", name)):
            wrong.append(f"the topology {topology}")
        if wrong:
            raise InvalidRequest(
                f"the test needs {' and '.join(wrong)}, but the cluster at {self.name} has "
                f"the topology {name} and speed={status['speed']}"
                "; start it as the test needs, or unset REHOME_RELAY")


def _digest(topology: Path) -> str:
    text = topology.read_text("utf-8-sig", "replace").encode()
    return hashlib.sha256(b"".join(text.split())).hexdigest()
