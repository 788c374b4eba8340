"""Checks that a JSON document has every key of a released one.

usage: json_keys.py RELEASED CURRENT
"""
import json
import sys

TYPES = {type(None): "null", bool: "boolean", int: "integer", float: "fraction", str: "string",
         list: "array", dict: "object"}
Types = dict[str, list[str]]


def types(value: object, path: str = ".", found: Types | None = None) -> Types:
    """Adds the types at each path, which is written as in jq. All items of a list have one path."""
    found = {} if found is None else found
    found[path] = sorted({*found.get(path, ()), TYPES[type(value)]})
    if isinstance(value, dict):
        for key, item in value.items():
            types(item, f"{path.removesuffix('.')}.{key}", found)
    elif isinstance(value, list):
        for item in value:
            types(item, f"{path}[]", found)
    return found


def check(released: str, current: str, where: str) -> None:
    lost = types(json.loads(released)).keys() - types(json.loads(current))
    if lost:
        sys.exit(f"{where}: the output no longer has " + ", ".join(sorted(lost)))


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as old, open(sys.argv[2], encoding="utf-8") as new:
        check(old.read(), new.read(), sys.argv[1])
