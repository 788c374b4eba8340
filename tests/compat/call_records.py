"""Checks that a scenario writes the call record files that it wrote in a release.

usage: call_records.py RELEASED-REAL-BUNDLE RELEASED-VIRTUAL-BUNDLE CURRENT-BUNDLE

Columns may be appended. A value is not compared if the released bundles disagree on it, as they do
on times and identifiers, or if it is a default or wrong value that a later release has replaced.
"""
import csv
import re
import sys
from pathlib import Path

# Release 0.4.0 left these columns empty, and gave all phones the address of their media.
FILLED = re.compile(r".*(LoginUserID|maxFramesPerPacket|DTMFMethod|MediaCap_Bandwidth|PartyPattern"
                    r"|PatternUsage|IpAddr|Ipv4v6Addr)")
REPLACED = ("", "0", "127.1.0.101", "1694499199")


def files(bundle: str) -> dict[str, list[list[str]]]:
    """Returns the rows of each file, by its path without the time."""
    return {re.sub(r"_\d{12}_", "_TIME_", str(path.relative_to(bundle))):
            list(csv.reader(path.read_text(encoding="utf-8").splitlines()))
            for path in Path(bundle).glob("cdr*/*")}


def main() -> None:
    real, virtual, current = map(files, sys.argv[1:])
    assert virtual and current.keys() == virtual.keys(), sorted(current)
    for name, rows in virtual.items():
        assert len(current[name]) == len(rows) > 2, name
        for row, other, now in zip(rows, real[name], current[name]):
            assert len(now) >= len(row), name
            for column, old, same, new in zip(rows[0], row, other, now):
                replaced = FILLED.fullmatch(column) and old in REPLACED
                assert new == old or old != same or replaced, (name, column, old, new)


if __name__ == "__main__":
    main()
