"""CTI applications and failover tests for Rehome. The manual page is python.md."""
from . import events, results, status
from .call import Call
from .cluster import Cluster
from .conversation import Conversation
from .device import Device, Line
from .errors import (BridgeError, CommandError, Error, ExpectationFailed, InvalidRequest,
                     LoginError, RequestError, Timeout, Unreachable)
from .gateway import Gateway
from .phone import Phone
from .program import Program
from .provider import Capability, Provider, connect
from .traffic import Traffic

__all__ = [
    "BridgeError", "Call", "Capability", "Cluster", "CommandError", "Conversation", "Device",
    "Error", "ExpectationFailed", "Gateway", "InvalidRequest", "Line", "LoginError", "Phone",
    "Program", "Provider", "RequestError", "Timeout", "Traffic", "Unreachable", "connect",
    "events", "results", "status",
]
