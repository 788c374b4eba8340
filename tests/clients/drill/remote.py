#!/usr/bin/env python3
"""Answers the calls to 6001 through the unencrypted relay in REHOME_RELAY.

usage: remote.py [no-backup | closes | quits | reconnects | overlaps]

The last two log in again on a new connection when the provider goes out of service, after or
before closing the old one.
"""
import json
import os
import socket
import sys
from typing import Any, List, Optional

VARIANT = sys.argv[1] if len(sys.argv) > 1 else ""


def serve(ctimanagers: List[str], old: Optional[socket.socket]) -> socket.socket:
    """Returns the connection when the application wants a new one."""
    host, port = os.environ["REHOME_RELAY"].split(":")
    relay = socket.create_connection((host, int(port)))

    def send(**fields: Any) -> None:
        relay.sendall(json.dumps(fields).encode() + b"\n")

    send(hello=1, name=os.environ.get("REHOME_APP", "answer"), join=os.getenv("REHOME_TOKEN", ""))
    device = None
    for line in relay.makefile():
        event = json.loads(line)
        kind = event["event"]
        if kind == "Hello":
            if old:
                old.close()
            send(request="ProviderOpen", user="ivr", password="ivr", ctimanagers=ctimanagers)
        elif kind == "ProviderOpenCompleted" and not device:
            send(request="DeviceOpen", provider=event["provider"], device="CTIP_6001",
                 registration="static", ip="127.0.0.1", port=24000, codecs=[4])
        elif kind == "Response" and event["request"] == "DeviceOpen":
            device = event["device_handle"]
            send(request="LineOpen", device_handle=device, dn="6001")
        elif kind == "LineOutOfService" and VARIANT == "closes" and event["cause"] != "UNKNOWN":
            send(request="DeviceClose", device_handle=device)
        elif kind == "ProviderOutOfService" and VARIANT in ("quits", "reconnects", "overlaps"):
            return relay
        elif kind in ("NewCall", "ExistingCall") and event["state"] in ("OFFERING", "ACCEPTED"):
            send(request="CallAnswer", call=event["call"])
    sys.exit("the relay has closed the connection")


def main() -> None:
    ctimanagers = ["ccm1"] if VARIANT == "no-backup" else ["ccm1", "ccm2"]
    relay = serve(ctimanagers, None)
    while VARIANT != "quits":
        if VARIANT == "reconnects":
            relay.close()
        ctimanagers.reverse()
        relay = serve(ctimanagers, relay)


if __name__ == "__main__":
    main()
