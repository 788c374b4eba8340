#!/usr/bin/env python3
"""Lists the public API of the jar or the Python package, or checks it against a listing.

usage: api.py java JAR [LISTING]
       api.py python DIRECTORY [LISTING]

DIRECTORY contains the package. A listing has the name of each class or function, followed by one
indented line for each fact about it. With LISTING, prints the facts that no longer hold and exits
with status 1 if there are any. Additions are allowed, and a member may move to a supertype.
"""
import sys

import api_java
import api_python

Api = dict[str, set[str]]


def print_listing(api: Api) -> None:
    for name, facts in sorted(api.items()):
        print(name, *sorted(facts), sep="\n\t")


def broken_facts(api: Api, listing: str) -> list[str]:
    name, broken = "", []
    with open(listing, encoding="utf-8") as lines:
        for line in lines:
            if not line.startswith("\t"):
                name = line.strip()
                if name not in api:
                    broken.append(f"removed: {name}")
            elif name in api and line.strip() not in api[name]:
                broken.append(f"removed or changed: {name}: {line.strip()}")
    return broken if name else [f"{listing} is empty"]


def main(language: str, path: str, listing: str = "") -> int:
    api = api_java.read(path) if language == "java" else api_python.read(path)
    if not listing:
        print_listing(api_java.without_inherited(api) if language == "java" else api)
        return 0
    broken = broken_facts(api, listing)
    sys.stdout.writelines(line + "\n" for line in broken)
    return 1 if broken else 0


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4) or sys.argv[1] not in ("java", "python"):
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    sys.exit(main(*sys.argv[1:]))
