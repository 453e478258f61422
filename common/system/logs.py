"""JSON logging that redacts personal data and secrets.

Our code never logs a position, an address, a token or a code. Redaction is a second line of
defence, against library messages and our own mistakes.

Each of our messages begins with a stable event name, as in "[redis.full] Redis is full". The JSON
formatter moves that name into the field `event`.
"""

import logging
import re
import sys
from datetime import UTC, datetime
from typing import Any

from pythonjsonlogger.orjson import OrjsonFormatter

REDACTED = "[redacted]"
EVENT = re.compile(r"\[([a-z]+\.[a-z_]+)\] ")
_LONGEST = 4_000  # Fields are truncated to this many characters, which is enough for a traceback.
_UNREDACTED_FIELDS = frozenset({"ts", "level", "logger", "request_id", "trace_id"})
_PATTERNS = [
    re.compile(pattern, re.IGNORECASE)
    for pattern in (
        # Values that are labelled as secrets.
        r"(?<=bearer )\S+",
        r"""(?<![a-z])(?:password|passwd|secret|token|authorization|cookie|api[-_ ]?key|otp|code)"""
        r"""["']?\s*[=:]\s*["']?(?!pgrst|sr\d)[^\s"',;}]+""",
        # E-mail addresses.
        r"[\w.+%-]{1,64}@[\w-]{1,63}(?:\.[\w-]{1,63})+",
        # Tokens, keys, digests, identifiers of people, geometries in hexadecimal.
        r"(?=[\w-]{0,64}\d)[\w-]{32,}(?:\.[\w-]+)*",
        # One link token in 2,000 has no digit.
        r"(?<=#)[\w-]{43}|\b[a-z]{43}\b",
        r"\beyj[\w-]{8,}(?:\.[\w-]+)*",
        # Coordinates with three or more decimals (about a hundred metres).
        r"(?<![\w.])[-+]?\d{1,3}\.\d{3,}",
        # Phone numbers, but not dates.
        r"(?<![\w.])(?!\d{4}-\d\d-\d\d)\+?\(?\d(?:[ ()-]{0,2}\d){6,}(?!\w)",
        # Verification codes.
        r"(?<![\w.:])\d{6,}(?!\w)",
    )
]


def redacted(text: str) -> str:
    """Redact positions, phone numbers, e-mail addresses, tokens, keys and codes."""
    text = text[:_LONGEST]
    for pattern in _PATTERNS:
        text = pattern.sub(REDACTED, text)
    return text


def _clean(value: Any) -> Any:
    """Redact all strings in a nested value, because libraries log their arguments."""
    if isinstance(value, str):
        return redacted(value)
    if isinstance(value, dict):
        return {key: _clean(entry) for key, entry in value.items()}
    if isinstance(value, (list, tuple)):
        return [_clean(entry) for entry in value]
    return value


class _Count(int):
    """An integer that `%s` prints as 1,551,887, which no pattern takes for a code or a phone."""

    def __str__(self) -> str:
        return format(int(self), ",")


class _Formatter(OrjsonFormatter):
    """Formats a record as JSON: ts, event, level, logger, message and the `extra` fields."""

    def __init__(self) -> None:
        super().__init__(
            ["levelname", "name", "message"],
            rename_fields={"levelname": "level", "name": "logger"},
            reserved_attrs=[*_RESERVED],
        )

    def format(self, record: logging.LogRecord) -> str:
        # An integer in one of our own messages is a count. Codes and phone numbers are strings.
        if isinstance(record.args, tuple) and EVENT.match(str(record.msg)):
            record.args = tuple(
                _Count(each) if type(each) is int and each >= 100_000 else each
                for each in record.args
            )
        return super().format(record)

    def add_fields(
        self, log_data: dict[str, Any], record: logging.LogRecord, message_dict: dict[str, Any]
    ) -> None:
        log_data["ts"] = datetime.fromtimestamp(record.created, UTC).isoformat(
            timespec="milliseconds"
        )
        if event := EVENT.match(record.message):
            log_data["event"], record.message = event[1], record.message[event.end() :]
        super().add_fields(log_data, record, message_dict)

    def process_log_record(self, log_data: dict[str, Any]) -> dict[str, Any]:
        return {
            key: value if key in _UNREDACTED_FIELDS else _clean(value)
            for key, value in log_data.items()
        }


_RESERVED = frozenset(vars(logging.makeLogRecord({}))) | {"message", "asctime", "color_message"}


def configure() -> None:
    """Log JSON lines to stderr: from INFO for our loggers, and from WARNING for all others."""
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(_Formatter())
    logging.basicConfig(handlers=[handler], level=logging.WARNING, force=True)
    for ours in ("saferoute", "common"):
        logging.getLogger(ours).setLevel(logging.INFO)
    logging.captureWarnings(True)
