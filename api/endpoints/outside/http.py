"""HTTP requests to routing engines, without redirects and with a limit on the response size.

Keep-alive is off, because a request would fail if the server had just closed its idle connection.
"""

from typing import Any

import httpx
import orjson

from api.endpoints.outside.breakers import NoAnswerError
from common.providers.retry_after import wait_s

_MOST_BYTES = 1024 * 1024
"""The size limit of a response, in bytes. Three routes of 30 km each take only 0.1 MB."""
_CONNECTIONS = httpx.Limits(max_connections=None, max_keepalive_connections=0)

Json = dict[str, Any]


class Outgoing:
    """An HTTP client. Make each request inside `Outbound.turn`, which enforces the timeout."""

    def __init__(self) -> None:
        """Create the client, which connects on demand."""
        self._client = httpx.AsyncClient(
            limits=_CONNECTIONS,
            follow_redirects=False,
            trust_env=False,
            # Refuse compression: 1 MB of compressed data could expand to 1 GB.
            headers={"User-Agent": "safe-route", "Accept-Encoding": "identity"},
        )

    async def close(self) -> None:
        """Close all open connections."""
        await self._client.aclose()

    async def ask(self, method: str, url: str, **how: Any) -> tuple[int, Json]:
        """Send a request, and return the status and the JSON body. `how` is passed to httpx.

        Raises NoAnswerError if there is no valid response, or if the status is 429.
        """
        try:
            async with self._client.stream(method, url, **how) as response:
                body = b""
                async for chunk in response.aiter_raw():
                    body += chunk
                    if len(body) > _MOST_BYTES:
                        raise NoAnswerError("the routing engine's response exceeds 1 MB")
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
