"""A cluster under test: its lifetime, applications and faults."""
from __future__ import annotations

import json
import os
import re
import shlex
import socket
import subprocess
import time
import warnings
from contextlib import AbstractContextManager, contextmanager, suppress
from pathlib import Path
from typing import Any, Iterator, Literal, Mapping, Sequence, Union, cast

from ._channel import Channel, ProcessChannel
from ._check import check
from ._clock import clock
from ._command import (DEFAULT_TIMEOUT, Hidden, arguments, attempts, command_line, describe_exit,
                       reap, run, variable)
from ._relay import open_bridge
from ._remote import Remote
from ._source import EventSource
from ._test import calling_line, current
from ._verdict import Verdict
from .conversation import Conversation
from .device import Line
from .errors import BridgeError, CommandError, ExpectationFailed, InvalidRequest, RequestError
from .gateway import Gateway
from .phone import Phone
from .program import Program
from .provider import Provider, host_list
from .results import CallRecord, Explanation
from .status import Status
from .traffic import Selection, Traffic, names_of

__tracebackhide__ = True  # for pytest

File = Union[str, os.PathLike[str]]
Target = Union[str, Provider, Program]
Moment = Literal["before_sent", "after_sent", "before_handled", "after_handled"]
READY = re.compile(r"cluster (\S+) is ready .* programs, (.*) on 127\.")
CTIMANAGERS_MAX = 10
START_TIMEOUT = 15.0
SHUTDOWN_TIMEOUT = 15.0
ANY_SPEED = type("Default", (int,), {})(1)  # unlike an explicit 1, it accepts any remote cluster


class Cluster:
    """Starts a cluster, which runs until `close()` or until this process exits.

    `topology` is a built-in name or a file, by default "three-nodes". The cluster runs on a copy
    of a `database`, unless `copy` is False. `speed` divides the long protocol timers. `timeout`
    replaces the default deadline of all waits. `realistic` has no effect. With `strict`, a refused
    action raises an error, and so does `close()` if the test has proved less than it seems to.

    This process follows the cluster's clock, which skips idle time while this thread waits with a
    timeout. With REHOME_RELAY, this takes a turn on that running cluster instead, in real time. It
    must match the arguments that are given.
    """

    def __init__(self, topology: File | None = None, *, database: File | None = None,
                 speed: int = ANY_SPEED, timeout: float = DEFAULT_TIMEOUT,
                 realistic: bool | None = None, copy: bool = True, strict: bool = True) -> None:
        if realistic is False:
            warnings.warn("realistic=False has no effect: Rehome always uses CUCM's timers and "
                          "rules", stacklevel=2)
        self._verdict = Verdict(self, strict)
        self.timeout = timeout
        self._earlier_faults = 0
        current.begin()
        self._applications: dict[EventSource, str] = {}
        relay = variable("REHOME_RELAY")
        self._remote = Remote(relay, topology, database=database,
                              speed=None if speed is ANY_SPEED else speed) if relay else None
        if not self._remote:
            self._environment = {key: Hidden(value) for key, value in os.environ.items()}
            up = command_line("up", topology or (None if database else "three-nodes"),
                              database=database, speed=speed, foreground=True,
                              owner=os.getpid(), copy=copy, rerun=current.rerun)
            # In its own session it survives a signal to our process group, and can clean up.
            self._process = subprocess.Popen(up, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                             stderr=subprocess.STDOUT, start_new_session=True)
        try:
            if self._remote:
                self.name, self.directory = self._remote.name, self._remote.directory
                self._earlier_faults = self._effects()["next"]
            else:
                self.name, directory = self._wait_ready()
                self.directory = Path(directory)
            clock.open(self, "" if self._remote else self.run("status", test="clock"))
            current.clusters.append(self)
            self._verdict.begin()
        except BaseException:
            self._release()
            raise

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *exception: object) -> None:
        error = exception[1] if exception else None
        if error is None or (isinstance(error, SystemExit) and not error.code):
            self.close()
        else:
            self._release()

    def close(self) -> None:
        """Stops the applications and the cluster, or clears the faults of a remote cluster.

        In strict mode, it then raises `ExpectationFailed` if an action was refused, a fault was
        never injected, a wait proved nothing or a program ended unexpectedly.
        """
        try:
            self._verdict.judge()
        finally:
            self._release()

    def run(self, command: str, /, *words: object, **options: object) -> str:
        """Runs a `rehome` command and returns its output: `run("set-line", "6001", ring=5)`.

        An application stands for its fault target. `command` may also be a whole command line.
        """
        line = arguments(*shlex.split(command), *map(self._word, words), **options)
        if line[:1] == ["down"] and not self._remote:
            self._verdict.judge()
        for program in self.programs:
            program._note_output()
        began = time.monotonic()
        if self._remote:
            output = self._remote.run(*line)
        else:
            # The test is judged through `status`, also if it has changed PATH or TMPDIR.
            environment = self._environment if line[:1] == ["status"] else None
            output = run("--cluster", self.name, *line, environment=environment)
        current.ran(line, began)
        return output

    def expect_refused(self, reason: str = "") -> AbstractContextManager[None]:
        """Requires that the last action of the `with` block is refused.

        `reason` is an error name, such as "ILLEGAL_CALLSTATE", or a part of the message.
        """
        place = calling_line()
        self._verdict.unentered.append(place)
        return self._refusal(reason, place)

    @contextmanager
    def _refusal(self, reason: str, place: str) -> Iterator[None]:
        with suppress(ValueError):  # a decorator enters it repeatedly
            self._verdict.unentered.remove(place)
        try:
            yield
        except (CommandError, RequestError) as error:
            refusal = str(error)
        else:
            refusal = self.run("status", test="refused")
        if not refusal:
            raise ExpectationFailed("expected a refusal, but the action was not refused")
        if reason not in refusal:
            raise ExpectationFailed(f"expected a refusal with {reason!r}, but got: {refusal}")

    def status(self) -> Status:
        """Returns the result of `rehome status --json`, which also has typed attributes."""
        return Status(json.loads(self.run("status", json=True)))

    def alarms(self) -> list[dict[str, Any]]:
        """Returns the result of `rehome alarms --json`, without the alarms of earlier tests."""
        return [alarm for alarm in json.loads(self.run("alarms", json=True))
                if not self._remote or alarm["time"] > self._remote.since]

    def report(self, file: File, *, title: str | None = None, failure: str | None = None) -> None:
        """Writes an HTML report of everything that has happened."""
        page = self.run("report", None if self._remote else os.path.abspath(file), title=title,
                        failure=failure)
        if self._remote:
            Path(file).parent.mkdir(parents=True, exist_ok=True)
            Path(file).write_bytes(page.encode())

    def phone(self, name: str, *, line: int | None = None) -> Phone:
        """Returns a phone by number or device name. `line` is the position of the line to use."""
        return Phone(self, name, line)

    def gateway(self, name: str, channel: int | None = None) -> Gateway:
        """Returns a gateway. With `channel`, its commands act only on the call there."""
        return Gateway(self, name, channel)

    def talk(self, caller: Phone | str, callee: Phone | Line | str, *,
             timeout: float | None = None, gateway: Gateway | str | None = None,
             sent: str | None = None, sent_calling: str | None = None,
             answered_by: Phone | str | Sequence[Phone | str] | None = None,
             keys: str | None = None) -> Conversation:
        """Makes a call, and returns once both parties are connected and audio flows.

        A phone or a `Line` is answered. Any other number must be answered by its application.
        With `gateway`, `sent` and `sent_calling`, the call must leave through that gateway or
        trunk, and with those numbers. Behind a queue, the first phone of `answered_by` that rings
        is answered; the caller presses `keys` to get there.
        """
        name = caller.name if isinstance(caller, Phone) else caller
        wanted = (callee.dn if isinstance(callee, Line) else
                  callee.name if isinstance(callee, Phone) else callee)

        def answer() -> None:
            if isinstance(callee, Line):
                callee.wait_for_call(timeout=timeout).answer()

        route = {"gateway": gateway.name if isinstance(gateway, Gateway) else gateway,
                 "sent": sent, "sent_calling": sent_calling,
                 "answered_by": names_of(answered_by), "keys": keys}
        state = check(self, name, {"check": "talk", "wanted": wanted, "story": True, **route},
                      timeout, answer)
        return Conversation(self, name, state)

    def traffic(self, to: str, *, callers: Selection | None = None, agents: Selection | None = None,
                per_minute: float | None = None, keys: str | None = None, talk: float | None = None,
                patience: float | None = None, answer: float | None = None,
                seed: int | None = None) -> Traffic:
        """Starts callers, and the people who answer them. Times are in seconds."""
        times = {name: None if seconds is None else f"{round(seconds * 1000)}ms" for name, seconds
                 in (("talk", talk), ("patience", patience), ("answer", answer))}
        started = self.run("traffic", to, agents=names_of(agents), per_minute=per_minute, keys=keys,
                           seed=seed, json=True, **times, **{"from": names_of(callers)})
        return Traffic(self, json.loads(started)["id"])

    def expect_failover(self, application: Provider | Program | str, device: str, node: str,
                        within: float | None = None) -> None:
        """Waits until the application's device has gone out of service because of a fault or
        repair, and is back in service at the CallManager on this node."""
        check(self, device, {"check": "expect_failover", "other": self._word(application),
                             "wanted": node}, within)

    def node(self, device: str) -> str | None:
        """Returns the node or router with which a device is registered."""
        return cast("str | None", json.loads(self.run("why", device, json=True)).get("node"))

    def why(self, subject: Target, *, caller: str | None = None) -> str:
        """Explains a device, application, node or call, or what a call from `caller` would do."""
        return self.run("why", subject, **{"from": caller}).strip()

    def explain(self, subject: Target, *, caller: str | None = None) -> Explanation:
        """Like `why()`, but returns the JSON, which also has typed attributes."""
        return Explanation(json.loads(self.run("why", subject, json=True, **{"from": caller})))

    def cdr(self) -> list[CallRecord]:
        """Returns the call detail records, on a remote cluster also those of earlier tests."""
        return list(map(CallRecord, json.loads(self.run("cdr", json=True))["records"]))

    def effects(self) -> list[str]:
        """Returns a line for each fault so far: "kill ccm1: 8 phones moved to ccm2 in 4 ms"."""
        return [f"{effect['fault']}: {effect['effect']}" for effect in self._effects()["effects"]
                if effect["index"] >= self._earlier_faults]

    def notes(self) -> list[str]:
        """Returns signs that the test so far proves less than it seems to, such as a fault that
        no check has noticed."""
        return [note["message"] for note in current.review(self, challenge=False)]

    def connect(self, user: str, password: str, ctimanagers: str | Sequence[str] | None = None, *,
                name: str | None = None, **options: str | int | bool) -> Provider:
        """Like `rehome.connect()`, but the provider is also a fault target.

        By default it uses all CTIManagers, in the order of their nodes.
        """
        name = name or self._free_name(user)
        hosts = host_list(ctimanagers) if ctimanagers is not None else [
            program["name"].partition(":")[0] for program in self._programs()
            if program["name"].endswith(":ctimanager") and program["active"]][:CTIMANAGERS_MAX]
        if self._remote:
            relayed = open_bridge(self._remote.address, options.pop("cert_file", None), name=name)
            name = str(relayed.hello["name"])
        options.setdefault("instance", name)
        provider = Provider(relayed if self._remote else self._spawn_bridge(name), self.timeout,
                            user, password=password, ctimanagers=hosts, **options)
        self._adopt(provider, name)
        return provider

    def spawn(self, command: str | Sequence[File], *, name: str | None = None,
              user: str | None = None, password: str | None = None,
              ctimanagers: str | Sequence[str] | None = None,
              env: Mapping[str, str] | None = None, cwd: File | None = None) -> Program:
        """Starts a program, or a shell command if `command` is a string, without waiting for it.

        It finds the cluster through its environment, to which `env` is added.
        """
        words = ["sh", "-c", command] if isinstance(command, str) else list(map(str, command))
        if not words:
            raise InvalidRequest("spawn: the command is empty")
        name = name or self._free_name(Path(words[0]).name)
        hosts = None if ctimanagers is None else host_list(ctimanagers)
        if self._remote:
            program = Program(self, *self._remote.spawn(
                name, command if isinstance(command, str) else words, env or {}, cwd, user,
                password, hosts))
        else:
            self._spawn(name, words, env or {}, user=user, password=password, directory=cwd,
                        ctimanagers=hosts)
            follower = command_line("events", name, cluster=self.name, follow=True)
            program = Program(self, ProcessChannel(follower), name)
        self._adopt(program, program.name)
        return program

    @property
    def programs(self) -> list[Program]:
        """The programs started with `spawn()`."""
        return [program for program in list(self._applications) if isinstance(program, Program)]

    def kill(self, target: Target) -> None:
        """Kills a node ("ccm1"), a program ("ccm1:callmanager", "phones") or an application."""
        self.run("kill", target)

    def term(self, target: Target) -> None:
        """Shuts the target down gracefully."""
        self.run("term", target)

    def power_off(self, node: str) -> None:
        """Cuts a node's power. No connection is closed, so its peers hear only silence."""
        self.run("power-off", node)

    def start(self, target: Target, *, no_wait: bool = False) -> None:
        """Starts programs or boots a node, and waits until the cluster is ready."""
        self.run("start", target, no_wait=no_wait)

    def restart(self, target: Target, *, no_wait: bool = False) -> None:
        self.run("restart", target, no_wait=no_wait)

    def advance(self, seconds: float) -> None:
        """Lets that much of the cluster's time pass, and skips what is idle."""
        self.run("advance", f"{seconds:.6f}s")

    def freeze(self, target: Target) -> None:
        """Suspends the target until `thaw()`. Its connections stay open."""
        self.run("freeze", target)

    def thaw(self, target: Target) -> None:
        self.run("thaw", target)

    def cut(self, a: Target, b: Target, *, one_way: bool = False) -> None:
        """Blocks the traffic between two targets until `heal()`."""
        self.run("cut", a, b, one_way=one_way)

    def heal(self, a: Target, b: Target) -> None:
        self.run("heal", a, b)

    def slow(self, a: Target, b: Target, seconds: float) -> None:
        """Delays the traffic between two targets. 0 removes the delay."""
        self.run("slow", a, b, f"{seconds:.6f}s")

    def drop_link(self, a: Target, b: Target, *, one_way: bool = False) -> None:
        """Breaks the connections between two targets, which reconnect immediately."""
        self.run("drop-link", a, b, one_way=one_way)

    def fail_wan(self, site: str) -> None:
        """Isolates a site by failing its WAN link."""
        self.run("fail-wan", site)

    def restore_wan(self, site: str) -> None:
        """Restores a site's WAN link, and ends flap_wan."""
        self.run("restore-wan", site)

    def fail_directory(self, server: str | None = None) -> None:
        """Fails a directory server, or all of them."""
        self.run("fail-directory", *([] if server is None else [server]))

    def restore_directory(self, server: str | None = None) -> None:
        self.run("restore-directory", *([] if server is None else [server]))

    def flap_wan(self, site: str, down: float, up: float, count: int | None = None) -> None:
        """Fails a site's WAN link for `down` seconds and restores it for `up` seconds, `count`
        times or until restore_wan. Returns at once."""
        self.run("flap-wan", site, f"{down:.6f}s", f"{up:.6f}s",
                 *([] if count is None else [str(count)]))

    def crash_at(self, target: Target, signal: str, *, nth: int = 1,
                 moment: Moment = "before_handled") -> None:
        """Kills a program when it reaches an SDL signal."""
        self.run("crash-at", target, signal, nth=nth, moment=moment)

    def at(self, target: Target, signal: str, fault: str, *, nth: int = 1,
           moment: Moment = "before_handled") -> None:
        """Injects a fault, such as "cut ccm1 ccm2", when a program reaches an SDL signal."""
        self.run("at", target, signal, fault, nth=nth, moment=moment)

    def overload(self, node: str, seconds: float | None = None) -> None:
        """Makes a CallManager refuse new calls until `relieve()`, given its signal delay."""
        self.run("overload", node, *([] if seconds is None else [f"{seconds:.6f}s"]))

    def relieve(self, node: str) -> None:
        self.run("relieve", node)

    def break_replication(self, node: str) -> None:
        """Makes a subscriber miss all configuration changes until `repair_replication()`."""
        self.run("break-replication", node)

    def repair_replication(self, node: str) -> None:
        self.run("repair-replication", node)

    def unplug(self, phone: Phone | str) -> None:
        """Removes power and network from a phone until `plug()`. A string is a name or number."""
        self.run("unplug", phone.name if isinstance(phone, Phone) else phone)

    def plug(self, phone: Phone | str) -> None:
        self.run("plug", phone.name if isinstance(phone, Phone) else phone)

    def lock_database(self) -> None:
        self.run("lock-database")

    def unlock_database(self) -> None:
        self.run("unlock-database")

    def fill_disk(self) -> None:
        self.run("fill-disk")

    def free_disk(self) -> None:
        self.run("free-disk")

    def _adopt(self, application: EventSource, name: str) -> None:
        self._applications[application] = name
        application._session.cluster = self.name

    def _release(self) -> None:
        self._verdict.cancel()
        clock.close(self)
        with suppress(ValueError):
            current.clusters.remove(self)
        for application in self._applications:
            application._session.close()
        if self._remote:
            return self._remote.close()
        self._process.terminate()
        reap(self._process, SHUTDOWN_TIMEOUT)
        if self._process.stdout:
            self._process.stdout.close()

    def _wait_ready(self) -> tuple[str, ...]:
        output = ""
        for line in self._process.stdout or ():  # `rehome up` has its own time limit
            output += os.fsdecode(line)
            if ready := READY.search(output):
                return ready.groups()
        raise CommandError(output.strip() or describe_exit(self._process.wait()))

    def _word(self, word: object) -> object:
        if not isinstance(word, EventSource):
            return word
        if word not in self._applications:
            raise InvalidRequest(f"{word!r} is not a result of this cluster's connect() or spawn()")
        return f"app:{self._applications[word]}"

    def _effects(self) -> dict[str, Any]:
        return dict(json.loads(self.run("status", effects=True, json=True)))

    def _programs(self) -> list[dict[str, Any]]:
        return list(json.loads(self.run("status", programs=True))["programs"])

    def _exit_reason(self, name: str) -> str:
        """Returns how an application ended, or "" while it is running."""
        if self._remote:
            return self._remote.processes[f"app:{name}"].exit_reason()
        return next((program["end"] for program in self._programs()
                     if program["name"] == f"app:{name}" and program["state"] == "down"), "")

    def _free_name(self, wish: str) -> str:
        name = stem = re.sub(r"[^A-Za-z0-9_]+", "_", wish)[:20] or "app"
        count = 1
        while name in self._applications.values() or (self.directory / f"app-{name}.log").exists():
            count += 1
            name = f"{stem}{'.' if self._remote else '-'}{count}"  # the relay adds -2 by itself
        return name

    def _spawn(self, name: str, words: list[str], env: Mapping[str, str], **options: Any) -> None:
        # The supervisor has our environment as it was at the start; pass on the changes since.
        removed = [f"--unset={key}" for key in self._environment if key not in os.environ]
        added = {"PYTHONUNBUFFERED": "1", **dict(os.environ.items() - self._environment.items()),
                 "REHOME_CLUSTER": self.name, **env}
        line = ["exec", "env", *removed, *(f"{k}={v}" for k, v in added.items()), *words]
        self.run("spawn", name, shlex.join(line), **options)

    def _spawn_bridge(self, name: str) -> Channel:
        path = str(self.directory / f"{os.urandom(4).hex()}.bridge")
        self._spawn(name, command_line("app-bridge", socket=path), {})
        connection = socket.socket(socket.AF_UNIX)
        for _ in attempts(START_TIMEOUT):
            if connection.connect_ex(path) == 0:
                return Channel(connection)
        connection.close()
        raise BridgeError(f"the bridge did not start: {self._exit_reason(name) or 'no answer'}")
