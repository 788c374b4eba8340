"""Checks that a scenario writes the call record files that it wrote in the last release.

usage: call_records.py RELEASED-REAL-BUNDLE RELEASED-VIRTUAL-BUNDLE CURRENT-BUNDLE

Columns may be appended. A value is not compared if the released bundles disagree on it, as they do
on times and identifiers.
"""
import csv
import re
import sys
from pathlib import Path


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
                assert new == old or old != same, (name, column, old, new)


if __name__ == "__main__":
    main()
