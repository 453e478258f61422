"""The errors of calls, and those that the live client reports instead of reconnecting."""

from dataclasses import dataclass

REFUSALS = {
    1002: "the frames that were sent break the protocol",
    1003: "binary frames are not taken",
    1007: "text that is not UTF-8 was sent",
    1009: "a frame of more than 64 kB was sent",
    4400: "a frame that the gateway does not know was sent",
    4401: "the token is missing, forged, revoked or has expired",
    4403: "this token may not watch anything",
    4404: "the share shows nothing any more: it has expired, was revoked, or the walk is over",
    4409: "the person has opened more connections than one may have",
}
"""Close codes after which the client does not reconnect."""
UNAUTHORIZED = 4401
_CLOSE_CODES = {401: UNAUTHORIZED, 403: 4403, 404: 4404}
BUSY = (408, 425, 429, 502, 503, 504)
"""HTTP statuses after which a retry may succeed."""


@dataclass(eq=False)
class SafeRouteError(Exception):
    """The API has refused a call, or could not answer it."""

    status: int
    """The HTTP status, or 0 if no usable response came."""
    code: str
    """See docs/reference/errors.md. It is empty if the API has not answered."""
    message: str
    details: str | None = None
    hint: str | None = None
    retry_after: float | None = None
    """Seconds to wait before the next try."""
    argument: str | None = None
    """The argument to change, if the API names one."""

    @property
    def is_passing(self) -> bool:
        """Whether the same request may succeed later."""
        return self.status in (0, *BUSY) or self.status >= 500

    def __str__(self) -> str:
        return " ".join(filter(None, (self.code, self.message, self.details, self.hint)))


class LiveError(Exception):
    """A request to the gateway failed."""


class RefusedError(LiveError):
    """The gateway rejected the request, and a retry would be rejected too.

    `code` is a close code (docs/reference/live.md) or the HTTP status of the handshake. If a single
    topic or call was rejected, it is an error code (docs/reference/errors.md).
    """

    def __init__(self, code: int | str, reason: str = "") -> None:
        """`reason` is the text that the gateway sent, if any."""
        known = REFUSALS.get(code, "refused") if isinstance(code, int) else "refused"
        super().__init__(f"{code}: {reason or known}")
        self.code = code
        self.reason = reason


def refusal_of_status(status: int) -> RefusedError | None:
    """Return the error for a failed handshake's status, or None if a retry may succeed."""
    if 400 <= status < 500 and status not in BUSY:
        return RefusedError(
            _CLOSE_CODES.get(status, status), f"the handshake was answered {status}"
        )
    return None
