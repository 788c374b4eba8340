"""Checks that a JSON document has every key of a released one.

usage: json_keys.py RELEASED CURRENT
"""
import json
import sys


def keys(value: object, path: str = "") -> set[str]:
    """Returns the path of each key. All items of a list have the same path."""
    found = {path}
    if isinstance(value, dict):
        found.update(*(keys(item, f"{path}.{key}") for key, item in value.items()))
    elif isinstance(value, list):
        found.update(*(keys(item, f"{path}[]") for item in value))
    return found


def check(released: str, current: str, where: str) -> None:
    lost = keys(json.loads(released)) - keys(json.loads(current))
    if lost:
        sys.exit(f"{where}: the output no longer has " + ", ".join(sorted(lost)))


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as old, open(sys.argv[2], encoding="utf-8") as new:
        check(old.read(), new.read(), sys.argv[1])
