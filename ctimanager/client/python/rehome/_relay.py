"""A connection to the relay. The protocol is described in relay-protocol.md."""
from __future__ import annotations

import hashlib
import json
import re
import socket
import ssl
import threading
from typing import Any, Callable, Iterator

from ._channel import LINE_MAX, Channel, Message
from ._command import variable
from .errors import BridgeError, InvalidRequest

__tracebackhide__ = True  # for pytest, which would show the token
ADDRESS = re.compile(r"(?:tcp://|(tls)://)?([\w.-]+):(\d{1,5})/?"
                     r"(?(1)(?:\?sha256=((?::?[\da-f]{2}){32}))?)", re.ASCII | re.IGNORECASE)
KEEPALIVE_INTERVAL = 0.2
SILENCE_MAX = 30.0

connections: set[RelayChannel] = set()  # those that are open


class RelayChannel(Channel):
    """Sends `fields` in the hello. TLS uses memory buffers, as an SSLSocket is not thread-safe."""

    def __init__(self, address: str, cert_file: object = None, **fields: object) -> None:
        parts = ADDRESS.fullmatch(address.strip())
        if not parts or not 0 < int(parts[3]) < 65536:
            raise InvalidRequest(f"REHOME_RELAY or relay= is {address!r}; expected HOST:PORT or "
                                 "tls://HOST:PORT?sha256=FINGERPRINT, as 'rehome env' prints")
        if cert_file and not parts[1]:
            raise InvalidRequest(f"the certificate {cert_file} needs a tls:// relay, not {address}")
        self.where, pin = f"{parts[2]}:{parts[3]}", (parts[4] or "").replace(":", "").lower()
        self._lock, self._finished = threading.Lock(), threading.Event()
        self._input, self._output = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._tls = _tls_context(pin, cert_file).wrap_bio(
            self._input, self._output, server_hostname="rehome-relay") if parts[1] else None
        self._advice = "check that the cluster runs with --relay, and compare with 'rehome env'"
        super().__init__(socket.socket())
        try:
            self._socket.settimeout(SILENCE_MAX)
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self._socket.connect((parts[2], int(parts[3])))
            if self._tls:
                self._run_tls(self._tls.do_handshake, flush=True)
                found = hashlib.sha256(self._tls.getpeercert(True) or b"").hexdigest()
                if pin not in ("", found):
                    raise ValueError(f"its certificate has another fingerprint, {found}")
            self._write(json.dumps({"hello": 1, "keepalive": True, **fields}).encode() + b"\n")
            self.hello = next(self.messages)
            if self.hello.get("event") != "Hello":
                raise ValueError("the response is not that of a relay")
        except BaseException as error:
            self.finish()
            raise self._explain(error) from None
        self._advice = "check the network and the cluster, and connect again"
        connections.add(self)
        if "token" not in fields:
            threading.Thread(target=self._keep_alive, name="rehome-keepalive", daemon=True).start()

    def finish(self) -> str:
        self._finished.set()
        connections.discard(self)
        return super().finish()

    def _parse(self) -> Iterator[Message]:
        try:
            for message in super()._parse():
                if message.get("event") == "RelayError":
                    raise BridgeError(f"relay {self.where}: {message['text']}")
                yield message
            raise ConnectionError("the connection was closed")
        except Exception as error:
            raise self._explain(error) from None

    def _explain(self, error: BaseException) -> BaseException:
        if isinstance(error, BridgeError) or not isinstance(error, Exception):
            return error
        what = (f"no data for {SILENCE_MAX:g} s" if isinstance(error, socket.timeout)
                else f"REHOME_CA_FILE: {error}" if isinstance(error, ssl.CertificateError)
                else error if type(error) is ValueError or isinstance(error, OSError)
                else "the response is not that of a relay")
        return BridgeError(f"relay {self.where}: {what}; {self._advice}")

    def _run_tls(self, step: Callable[..., Any], *arguments: int, flush: bool = False) -> Any:
        while True:
            try:
                with self._lock:
                    return step(*arguments)
            except ssl.SSLWantReadError:
                if flush:
                    self._socket.sendall(self._output.read())
                data = self._receive()
                with self._lock:
                    self._input.write(data)

    def _receive(self) -> bytes:
        if not (data := self._socket.recv(LINE_MAX)):
            raise ConnectionError("the connection was closed")
        return data

    def _read(self) -> bytes:
        return bytes(self._run_tls(self._tls.read, LINE_MAX)) if self._tls else self._receive()

    def _write(self, data: bytes, timeout: float = 0) -> None:
        if self._tls:
            with self._lock:
                self._tls.write(data)
                data = self._output.read()
        super()._write(data, SILENCE_MAX)  # the reader shares this timeout

    def _keep_alive(self) -> None:
        while not self._finished.wait(KEEPALIVE_INTERVAL):
            with self.sending:
                self._write(b"\n")
                self.sent += 1


def open_bridge(address: str, cert_file: object, **fields: object) -> RelayChannel:
    return RelayChannel(address, cert_file or variable("REHOME_CERT_FILE"),
                        hosts=variable("REHOME_HOSTS"), **fields)


def _tls_context(pin: str, cert_file: object) -> ssl.SSLContext:
    context, ca_file = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), variable("REHOME_CA_FILE")
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    problem = (f"cannot load REHOME_CA_FILE {ca_file!r}; it must be a copy of the file that "
               "'rehome env' names, unless the relay's address ends in ?sha256=FINGERPRINT")
    try:
        if pin:
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        else:
            context.load_verify_locations(ca_file)
        problem = (f"cannot load {cert_file}; it must have a certificate and its key as PEM, not "
                   "PKCS#12: run 'rehome admin add usercert USER --file USER.pem'")
        if cert_file:  # without a password argument, OpenSSL could prompt for one
            context.load_cert_chain(str(cert_file), password=variable("REHOME_CERT_PASSWORD"))
    except OSError as error:
        raise InvalidRequest(f"{problem} ({error.strerror})") from None
    return context
