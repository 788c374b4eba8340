"""A simulated MGCP or H.323 gateway."""
from __future__ import annotations

from .phone import Phone


class Gateway(Phone):
    """Plays the parties in the telephone network. Commands act on the newest suitable call."""

    def __repr__(self) -> str:
        return f"<Gateway {self.name}>"

    def call(self, number: str, *, caller: str | None = None) -> None:
        """Places an inbound call, by default from 5550100."""
        options = ["--from", caller] if caller else []
        self._cluster.run("phone", self.name, "call", number, *options)

    def respond(self, how: str | int) -> None:
        """Sets the response to outbound calls: "ring", "answer" or a Q.850 cause."""
        self.press("respond", str(how))

    def reject(self, cause: int = 17) -> None:
        self.press("reject", str(cause))

    def unplug(self) -> None:
        self._cluster.run("unplug", self.name)

    def plug(self) -> None:
        self._cluster.run("plug", self.name)
