"""Repeats a release's conversation with the relay.

usage: relay.py FILE, in the environment that `rehome env` prints

Each line of FILE has the name of a connection, > for sent or < for received, and a line of JSON.
Every received line must arrive again, in any order, before the next line is sent. Additional lines
and keys are allowed. The output of a command is compared only if it is JSON, and only by its keys.
"""
import json
import os
import socket
import sys
from typing import Any

import json_keys

TIMEOUT = 60
# The values of these keys differ between runs, or are text for people.
VARIABLE = {"call", "global_call", "ip", "port", "text", "output", "error"}
Message = dict[str, Any]


def matches(released: Any, current: Any) -> bool:
    if type(released) is not type(current):
        return False
    if isinstance(released, dict):
        return all(isinstance(current.get(key), type(value)) if key in VARIABLE
                   else matches(value, current.get(key)) for key, value in released.items())
    if isinstance(released, list):
        return len(released) == len(current) and all(map(matches, released, current))
    return bool(released == current)


class Connection:
    def __init__(self) -> None:
        host, _, port = os.environ["REHOME_RELAY"].rpartition(":")
        self.socket = socket.create_connection((host, int(port)), TIMEOUT)
        self.lines = self.socket.makefile(encoding="utf-8")
        self.unmatched: list[Message] = []

    def send(self, line: str) -> None:
        self.socket.sendall(line.encode() + b"\n")

    def expect(self, released: Message) -> Message:
        while not any(matches(released, message) for message in self.unmatched):
            if not (line := self.lines.readline()):
                raise ConnectionError("the relay closed the connection")
            if line.strip():
                self.unmatched.append(json.loads(line))
        found = next(message for message in self.unmatched if matches(released, message))
        self.unmatched.remove(found)
        return found


def main(file: str) -> None:
    with open(file, encoding="utf-8") as recording:
        lines = recording.read().splitlines()
    if not lines:
        sys.exit(f"{file} is empty")
    connections: dict[str, Connection] = {}
    renamed = {"TOKEN": os.environ["REHOME_RELAY_TOKEN"]}  # and the handles of calls
    for number, line in enumerate(lines, 1):
        name, direction, text = line.split(" ", 2)
        if name not in connections:
            connections[name] = Connection()
        connection = connections[name]
        if direction == ">":
            for old, new in renamed.items():
                text = text.replace(f'"{old}"', f'"{new}"')
            connection.send(text)
            continue
        released = json.loads(text)
        try:
            current = connection.expect(released)
        except OSError as error:
            sys.exit(f"{file}:{number}: {error}; expected {text}\nunmatched lines:\n"
                     + "\n".join(map(json.dumps, connection.unmatched)))
        if "call" in released:
            renamed[released["call"]] = current["call"]
        if released.get("output", "").startswith(("{", "[")):
            json_keys.check(released["output"], current["output"], f"{file}:{number}")


if __name__ == "__main__":
    main(sys.argv[1])
