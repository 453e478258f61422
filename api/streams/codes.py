"""WebSocket close codes, as documented in docs/reference/live.md."""

UNSUPPORTED = 1003
NOT_TEXT = 1007
TOO_BIG = 1009
MISTAKE = 1011
RESTARTS = 1012
TOO_SLOW = 1013
NO_PONG = 1006
BAD_FRAME = 4400
BAD_TOKEN = 4401
NOT_ALLOWED = 4403
NO_SHARE = 4404
REPLACED = 4409
TOO_MANY = 4429

REASONS = {
    UNSUPPORTED: "Binary frames are not supported. Send text.",
    NOT_TEXT: "A text frame must be valid UTF-8.",
    TOO_BIG: "A frame must not exceed 64 kB.",
    MISTAKE: "Internal server error. Reconnect after a pause.",
    RESTARTS: "The server is shutting down. Reconnect.",
    NO_PONG: "The client did not answer a ping. Reconnect.",
    TOO_SLOW: "The client reads messages too slowly. Reconnect after a pause.",
    BAD_FRAME: "Unknown or malformed frame. See docs/reference/live.md.",
    BAD_TOKEN: "The token is missing, invalid or expired. Reconnect with a new one.",
    NOT_ALLOWED: "This token may not watch walks. Use a signed-in user's token.",
    NO_SHARE: "The link has expired or was revoked, or the walk is over.",
    REPLACED: "This user has too many connections, so the oldest was closed.",
    TOO_MANY: "The client sent too many frames. Reconnect after a pause.",
}


class ClosedError(Exception):
    """Raised to close a connection with a given code."""

    def __init__(self, code: int, reason: str | None = None, details: str | None = None) -> None:
        """`reason` replaces the standard text for the close code. `details` is an optional
        machine-readable cause, such as why a share link has ended.
        """
        super().__init__(code)
        self.code = code
        self.details = details
        self.reason = reason or REASONS[code]
