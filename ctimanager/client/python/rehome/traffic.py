"""Callers and agents that the cluster plays, and what became of each caller."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Literal, Mapping, Sequence, Union

from ._check import check
from .gateway import Gateway
from .phone import Phone
from .results import Ledger

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = True  # for pytest

Party = Union[Phone, Gateway, str]
Selection = Union[Party, Sequence[Party], Mapping[Literal["pool", "site"], str]]
Outcome = Literal["forwarded", "refused", "abandoned", "dropped", "stranded"]


def names_of(selection: Selection | None) -> str | None:
    """Returns the selection as the commands take it."""
    if selection is None or isinstance(selection, str):
        return selection
    if isinstance(selection, (Phone, Gateway)):
        return selection.name
    if isinstance(selection, Mapping):
        return ",".join(f"{kind}={name}" for kind, name in selection.items())
    return ",".join(names_of(party) or "" for party in selection)


class Traffic:
    """Returned by `Cluster.traffic()`."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self._cluster, self._id = cluster, str(number)

    def __repr__(self) -> str:
        return f"<Traffic {self._id}>"

    def expect_served(self, *, accept: Outcome | Sequence[Outcome] = (),
                      within: float | None = None) -> None:
        """Waits for the callers so far. Each must have been served, lost as a requirement allows,
        or have one of the outcomes in `accept`."""
        wanted = accept if isinstance(accept, str) else ",".join(accept)
        check(self._cluster, self._id, {"check": "expect_served", "wanted": wanted}, within)

    def ledger(self) -> Ledger:
        """Returns what has become of each caller so far."""
        return Ledger(json.loads(self._cluster.run("traffic", id=self._id, json=True)))

    def stop(self) -> None:
        """Ends the arrivals. Calls in progress go on."""
        self._cluster.run("traffic", id=self._id, stop=True)
