"""The faults of scripts/soak, and the symptom that shows each to have had an effect."""
from __future__ import annotations

import random
from dataclasses import dataclass
from typing import Any, Callable, Iterator

NODES = ("ccm1", "ccm2", "ccm3")
SERVICES = ("callmanager", "ctimanager")
WITNESS = "ccm4:callmanager"  # has a link to every server, and is never stopped
ROUTER = "branch:srst"

Status = dict[str, Any]  # of `rehome status --json`


@dataclass
class Fault:
    begin: list[str]  # commands
    end: list[str]
    # What the programs report while the fault lasts. It must be absent beforehand.
    symptom: Callable[[Status], bool]
    down: tuple[str, ...] = ()  # the programs that end
    ending: str = "signal 9 "  # and how
    at_once: bool = False  # does not wait for that absence, so it can hit a starting program
    needs_write: bool = False  # the symptom appears only after a change to the database


def servers(target: str) -> tuple[str, ...]:
    return tuple(f"{target}:{service}" for service in SERVICES) if target in NODES else (target,)


def has_lost(status: Status, observer: str, peers: tuple[str, ...]) -> bool:
    """Whether a program, or one of a node, reports its links to all peers out of service."""
    return set(peers) <= {link["to"] for link in status["links"] if not link["in_service"]
                          and observer in (link["from"], link["from"].partition(":")[0])}


def lost(*targets: str) -> Callable[[Status], bool]:
    return lambda status: has_lost(status, WITNESS, sum(map(servers, targets), ()))


def server_or_node(draw: random.Random) -> str:
    node = draw.choice(NODES)
    return node if draw.random() < 0.25 else f"{node}:{draw.choice(SERVICES)}"


def kill(draw: random.Random) -> Fault:
    targets = [server_or_node(draw)]
    if draw.random() < 0.15:
        targets = draw.sample([server for node in NODES for server in servers(node)], 2)
    return Fault([f"kill {target}" for target in targets],
                 [f"start {target} --no-wait" for target in targets], lost(*targets),
                 sum(map(servers, targets), ()), at_once=True)


def shutdown(draw: random.Random) -> Fault:
    target = server_or_node(draw)
    return Fault([f"term {target}"], [f"start {target} --no-wait"], lost(target), servers(target),
                 "status 0")


def power_loss(draw: random.Random) -> Fault:
    node = draw.choice(NODES)
    return Fault([f"power-off {node}"], [f"start {node} --no-wait"], lost(node), servers(node),
                 "lost power")


def freeze(draw: random.Random) -> Fault:
    target = server_or_node(draw)
    return Fault([f"freeze {target}"], [f"thaw {target}"], lost(target))


def cut(draw: random.Random) -> Fault:
    node = draw.choice(NODES)
    other = draw.choice([name for name in (*NODES, "ccm4", "phones") if name != node])
    one_way = " --one-way" * (draw.random() < 0.3)
    return Fault([f"cut {node} {other}{one_way}"], [f"heal {node} {other}"],
                 lambda status: has_lost(status, other, (f"{node}:callmanager",)))


def wan_failure(draw: random.Random) -> Fault:
    return Fault(["fail-wan branch"], ["restore-wan branch"],
                 lambda status: any(at["node"] == ROUTER and at["state"] == "registered"
                                    for device in status["devices"] for at in device["at"]))


def stale_replica(draw: random.Random) -> Fault:
    # Not ccm4: after reopening the database, its heap varies by megabytes, which would hide leaks.
    node = draw.choice(("ccm2", "ccm3"))
    return Fault([f"break-replication {node}"], [f"repair-replication {node}"],
                 lambda status: any(stale["node"] == node and stale["missed"]
                                    for stale in status["stale"]), needs_write=True)


def overload(draw: random.Random) -> Fault:
    node = draw.choice((*NODES, "ccm4"))
    return Fault([f"overload {node}"], [f"relieve {node}"],
                 lambda status: any(program.get("code_yellow") for program in status["programs"]
                                    if program["name"] == f"{node}:callmanager"))


def unplug(draw: random.Random) -> Fault:
    # JTAPI controls the first two, and the last two use SIP.
    phone = f"SEP00000000{draw.randint(1, 4)}{draw.choice(('001', '002', '009', '010'))}"
    return Fault([f"unplug {phone}"], [f"plug {phone}"],
                 lambda status: not any(at["state"] == "registered" for device in status["devices"]
                                        if device["name"] == phone for at in device["at"]))


# Each kind, and how many of every CYCLE rounds have it.
KINDS: dict[str, tuple[Callable[[random.Random], Fault], int]] = {
    "kill": (kill, 6),
    "graceful shutdown": (shutdown, 2),
    "power loss": (power_loss, 1),
    "freeze": (freeze, 1),
    "cut": (cut, 1),
    "WAN failure with SRST": (wan_failure, 1),
    "stale replication": (stale_replica, 1),
    "overload": (overload, 1),
    "unplugged phone": (unplug, 1),
}
CYCLE = sum(share for _, share in KINDS.values())


def schedule(draw: random.Random) -> Iterator[tuple[str, Fault]]:
    while True:
        kinds = [kind for kind, (_, share) in KINDS.items() for _ in range(share)]
        draw.shuffle(kinds)
        for kind in kinds:
            yield kind, KINDS[kind][0](draw)
