"""HTTP errors in PostgREST's format: a status, and a JSON body with four keys."""

from collections.abc import Mapping

import orjson

Headers = list[tuple[bytes, bytes]]

JSON = (b"content-type", b"application/json; charset=utf-8")
PRIVATE = (b"cache-control", b"no-store")
"""The header that forbids caching.

Responses contain personal data, and their URLs contain people's positions.
"""
NOSNIFF = (b"x-content-type-options", b"nosniff")

INTERNAL_ERROR = "Internal server error. If it recurs, tell the operator."


class RequestError(Exception):
    """An error that is sent to the client as the response."""

    def __init__(
        self,
        status: int,
        code: str,
        message: str,
        details: str | None = None,
        hint: str | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> None:
        """`headers` are added to the response. A 503 always gets Retry-After."""
        super().__init__(code)
        self.status = status
        self.code = code
        self.body = {"code": code, "message": message, "details": details, "hint": hint}
        self.extra = dict(headers or {})
        if status == 503:
            self.extra.setdefault("retry-after", "1")

    def answer(self) -> tuple[int, Headers, bytes]:
        """Return the status, headers and body. The error code is repeated in the Proxy-Status
        header, because the response to a HEAD request has no body.
        """
        headers = [
            JSON,
            PRIVATE,
            NOSNIFF,
            (b"proxy-status", f"PostgREST; error={self.code}".encode()),
        ]
        headers += [(name.encode(), value.encode("latin-1")) for name, value in self.extra.items()]
        return self.status, headers, orjson.dumps(self.body)


class OverloadedError(RequestError):
    """Load shedding has refused the request (see `api.callers.overload`)."""

    def __init__(self) -> None:
        """Ask the client to retry after two seconds."""
        super().__init__(
            503,
            "PGRST003",
            "The server is overloaded",
            hint="Try again in two seconds.",
            headers={"retry-after": "2"},
        )


def unavailable(message: str, code: str = "PGRST000") -> RequestError:
    """Return a 503 error that asks the client to retry in a second."""
    return RequestError(503, code, message)


def no_such_path() -> RequestError:
    """Return the 404 error for an unknown path."""
    return RequestError(404, "PGRST125", "Invalid path specified in request URL")


def mistake() -> RequestError:
    """Return the 500 error for an unexpected exception. It reveals no details."""
    return RequestError(500, "XX000", INTERNAL_ERROR)
