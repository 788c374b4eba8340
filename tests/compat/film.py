"""Checks that the output of `rehome status --film 0` still says what a released one said.

usage: film.py RELEASED CURRENT

Each released thing must exist and have the same final value. Calls, programs, faults and marks must
also have their earlier values, in order. Additional things, keys and values are allowed. Exact
times, the order of things and text for people are not compared.
"""
import json
import sys
from typing import Any

# The values of these keys are times or text for people.
VARIABLE = {"until", "brief", "wording", "detail"}
# The intermediate values of other things depend on the order of simultaneous events.
ORDERED = {"calls", "program", "fault", "mark"}
History = list[Any]


def histories(film: dict[str, Any]) -> dict[str, History]:
    """Returns the values of each thing in order. The format is in sim/state/film.h."""
    things = film["things"]
    # A device refers to its pool by position.
    names = [json.dumps(thing[:3] + [things[thing[3]][1]] if isinstance(thing[-1], int)
                        and len(thing) == 4 else thing) for thing in things]
    result: dict[str, History] = {name: [] for name in names}
    position = 0
    for step, value in zip(film["changes"][1::3], film["changes"][2::3]):
        position += step
        result[names[position]].append(film["values"][value])
    return result


def matches(released: Any, current: Any) -> bool:
    if isinstance(released, dict) and isinstance(current, dict):
        return all(key in current and (key in VARIABLE or matches(value, current[key]))
                   for key, value in released.items())
    if isinstance(released, list) and isinstance(current, list):
        return len(released) == len(current) and all(map(matches, released, current))
    return bool(released == current)


def check(released: dict[str, Any], current: dict[str, Any]) -> list[str]:
    lost = [f"the key {key}" for key in released if key not in current]
    if lost:
        return lost
    last_change_ms = sum(current["changes"][::3]) / 1000
    if not released["now"] / 2 < last_change_ms <= current["now"] < released["now"] * 2:
        lost.append("its units of time")
    now = histories(current)
    for name, history in histories(released).items():
        remaining = iter(now.get(name, []))
        if name not in now:
            lost.append(name)
        elif history and not (now[name] and matches(history[-1], now[name][-1])):
            lost.append(f"{name} ending as {json.dumps(history[-1])}")
        elif json.loads(name)[0] in ORDERED:
            lost += [f"{name} as {json.dumps(value)}" for value in history
                     if not any(matches(value, other) for other in remaining)][:1]
    return lost


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as old, open(sys.argv[2], encoding="utf-8") as new:
        if missing := check(json.load(old), json.load(new)):
            sys.exit("the film no longer has:\n" + "\n".join(missing))
