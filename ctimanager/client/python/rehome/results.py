"""The results of `Cluster.explain()`, `Cluster.cdr()`, `Conversation.story` and `Traffic.ledger()`.
Each object is also the dict of the command's JSON."""
from __future__ import annotations

from typing import Literal, Optional

from .status import _Record


class Step(_Record):
    """A decision about a call."""

    kind: str
    node: str
    text: str


class Story(_Record):
    """What became of a call. A fact that does not apply is None."""

    call: str
    calling: str
    dialed: str
    outcome: Literal["dialing", "offered", "answered", "failed", "dropped", "ended", "unknown"]
    cause: int
    gateway: Optional[str]  # or trunk
    sent: Optional[str]  # the called number, as the gateway got it
    sent_calling: Optional[str]
    answered_by: Optional[str]
    answered_line: Optional[str]
    audio: Optional[Literal["none", "one-way", "both"]]
    partial: Optional[bool]  # of a prediction: it did not follow the call to its end
    followed: Optional[Literal["end", "callmanager", "application", "far end"]]
    steps: list[Step]


class Fix(_Record):
    """A change that would let a failed call through."""

    aim: str
    commands: list[list[str]]
    other_devices: int


class Explanation(_Record):
    """The answer of `rehome why`."""

    says: list[str]
    node: Optional[str]
    story: Optional[Story]
    fixes: list[Fix]


class Caller(_Record):
    """What became of one caller. Times are in seconds."""

    number: str
    outcome: Literal["waiting", "served", "forwarded", "refused", "lost", "stranded", "abandoned",
                     "dropped"]
    at: Optional[str]  # the device that had the call last
    dialed: float  # since the start of the traffic
    waited: float
    lasted: float
    fault: Optional[str]
    requirement: Optional[str]
    offered_twice: bool
    call: Optional[str]
    says: str


class Ledger(_Record):
    """The callers of a traffic, and how many had each outcome."""

    id: int
    to: str
    unplaced: int  # arrivals that found no free phone
    waiting: int
    served: int
    forwarded: int
    refused: int
    lost: int
    stranded: int
    abandoned: int
    dropped: int
    offered_twice: int
    idle_agents: list[str]
    callers: list[Caller]


class CallRecord(_Record):
    """A call detail record."""

    call: str
    node: str
    time: int
    seconds: int
    cause: int
    calling: str
    original_called: str
    final_called: str
    calling_device: str
    called_device: str
