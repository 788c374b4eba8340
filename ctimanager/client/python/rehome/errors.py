"""The exceptions of the package."""


class Error(Exception):
    """The base class."""


class RequestError(Error):
    """The cluster refused a request. `code` is a CTI error name such as "ILLEGAL_CALLSTATE"."""

    def __init__(self, request: str, code: str, text: str) -> None:
        super().__init__(request, code, text)
        self.request = request
        self.code = code
        self.text = text

    def __str__(self) -> str:
        return f"{self.request}: {self.code}: {self.text}"


class LoginError(RequestError):
    """The CTIManager refused to open the provider."""


class InvalidRequest(Error, ValueError):
    """An argument is invalid, so nothing was sent to the cluster."""


class Unreachable(Error, ConnectionError):
    """None of the CTIManagers answered the login."""


class BridgeError(Error, ConnectionError):
    """The bridge could not start, has died or was closed."""


class CommandError(Error):
    """A `rehome` command failed, or a spawned program is not running."""


class Timeout(Error, TimeoutError):
    """Something did not happen in time. The message says what happened instead."""


class ExpectationFailed(Error, AssertionError):
    """A check can no longer be met, or would have proved nothing."""
