"""Read the retry delay from an external service's response."""

import math
from collections.abc import Iterator, Mapping
from email.utils import parsedate_to_datetime
from typing import Any

_LONGEST_S = 3600.0


def wait_s(headers: Mapping[str, str], body: object = None) -> float | None:
    """Return the delay in seconds, capped at an hour, or None if the response gives none.

    `headers` must have lower-case names or be case-insensitive, as in httpx. `body` is the parsed
    JSON, in which Google's APIs give the delay as a RetryInfo detail.
    """
    retry_delay = next((each["retryDelay"] for each in details(body) if "retryDelay" in each), None)
    found = seconds(retry_delay)
    if found is None:
        value = headers.get("retry-after", "").strip()
        found = seconds(value)
        if found is None:
            found = _until(value, headers.get("date", ""))
    return None if found is None else min(found, _LONGEST_S)


def seconds(text: object) -> float | None:
    """Parse seconds such as 12, or Google's "12.5s". Return None for anything else."""
    try:
        found = float(str(text).removesuffix("s"))
    except ValueError:
        return None
    return found if math.isfinite(found) and found >= 0 else None


def details(body: object) -> Iterator[dict[str, Any]]:
    """Yield the objects in `error.details` of a Google API error."""
    found = body.get("error", body) if isinstance(body, dict) else None
    listed = found.get("details") if isinstance(found, dict) else None
    if isinstance(listed, list):
        yield from (each for each in listed if isinstance(each, dict))


def _until(moment: str, sent_at: str) -> float | None:
    """Return the seconds from `sent_at` to `moment`. Both are HTTP dates from the service's clock,
    so clock skew does not matter.
    """
    try:
        wait = parsedate_to_datetime(moment) - parsedate_to_datetime(sent_at)
    except TypeError, ValueError:
        return None
    return max(wait.total_seconds(), 0.0)
