"""A stream of JSON lines to and from a `rehome` process or the relay."""
from __future__ import annotations

import json
import socket
import subprocess
import tempfile
import threading
from contextlib import suppress
from typing import Any, Iterator

from ._clock import clock
from ._command import DEFAULT_TIMEOUT, describe_exit, reap
from .errors import InvalidRequest

__tracebackhide__ = True  # for pytest, which would show the password of a login

Message = dict[str, Any]
LINE_MAX = 65536


class Channel:
    def __init__(self, connection: socket.socket) -> None:
        self._socket = connection
        # If it gets its first timeout during a recv(), Python spins until data arrives.
        connection.settimeout(DEFAULT_TIMEOUT)
        self.sending, self.sent = threading.Lock(), 0  # guards send(), which counts the lines
        self.messages = self._parse()

    def send(self, message: Message, timeout: float) -> None:
        """If the other end is gone or does not read, this ends `messages`."""
        try:
            line = json.dumps(message).encode() + b"\n"
        except TypeError as error:  # without json's frames, whose variables have the password
            raise TypeError(str(error)) from None
        if len(line) >= LINE_MAX:
            raise InvalidRequest(f"{message.get('request', 'command')}: the request exceeds 64 KiB")
        self._write(line, timeout)
        self.sent += 1

    def _write(self, data: bytes, timeout: float) -> None:
        try:
            self._socket.settimeout(timeout)
            self._socket.sendall(data, getattr(socket, "MSG_NOSIGNAL", 0))
        except OSError:
            self.interrupt()

    def _read(self) -> bytes:
        while True:
            try:
                return self._socket.recv(LINE_MAX)
            except OSError as error:  # a timeout is meant for send()
                if not isinstance(error, (socket.timeout, BlockingIOError)):
                    return b""

    def _parse(self) -> Iterator[Message]:
        partial = bytearray()
        while data := self._read():
            partial += data
            if b"\n" in data:
                *lines, partial = partial.split(b"\n")
                yield from map(json.loads, filter(None, lines))

    def interrupt(self) -> None:
        with suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)

    def finish(self) -> str:
        """Releases everything after `messages` has ended, and returns the reason."""
        self._socket.close()
        return "the bridge has exited"


class ProcessChannel(Channel):
    """The standard input and output of a child process."""

    def __init__(self, command: list[str]) -> None:
        ours, theirs = socket.socketpair()
        super().__init__(ours)
        self._errors = tempfile.TemporaryFile()
        with theirs:
            self._process = subprocess.Popen(command, stdin=theirs.fileno(), stdout=theirs.fileno(),
                                             stderr=self._errors, env=clock.environment())

    def finish(self) -> str:
        super().finish()
        status = reap(self._process, 2)
        with self._errors:
            self._errors.seek(0)
            text = self._errors.read().decode(errors="replace").strip()
        return text if status > 0 and text else describe_exit(status)
