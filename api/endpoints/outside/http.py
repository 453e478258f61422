"""HTTP requests to routing engines."""

from typing import Any

import httpx
import orjson

from api.endpoints.outside.breakers import NoAnswerError
from common.http_client import TooLargeError, fetch, new_transport
from common.providers.retry_after import wait_s

_MOST_BYTES = 1024 * 1024
"""The size limit of a response, in bytes. Three routes of 30 km each take only 0.1 MB."""

Json = dict[str, Any]


class Outgoing:
    """An HTTP client. Make each request inside `Outbound.turn`, which enforces the timeout."""

    def __init__(self) -> None:
        """Create the client, which connects on demand."""
        self._transport = new_transport()

    async def ask(self, method: str, url: str, **how: Any) -> tuple[int, Json]:
        """Send a request, and return the status and the JSON body. `how` is passed to httpx.

        Raises NoAnswerError if there is no valid response, or if the status is 429.
        """
        try:
            response, body = await fetch(self._transport, method, url, max_bytes=_MOST_BYTES, **how)
        except TooLargeError:
            raise NoAnswerError("the routing engine's response exceeds 1 MB") from None
        except (httpx.HTTPError, httpx.InvalidURL) as error:
            raise NoAnswerError(f"the request failed: {type(error).__name__}") from None
        status, answer = response.status_code, _object(body)
        if status == 429:
            raise NoAnswerError(
                "the routing engine returned HTTP 429", wait_s(response.headers, answer)
            )
        if answer is None:
            raise NoAnswerError(f"the routing engine returned HTTP {status} without a JSON object")
        return status, answer


def _object(body: bytes) -> Json | None:
    try:
        found = orjson.loads(body)
    except ValueError:
        return None
    return found if isinstance(found, dict) else None
