"""Requests with a timeout and retries, the server's time, and the newest consistency token."""

import asyncio
import contextlib
import json
import re
import time
from collections.abc import AsyncGenerator, Awaitable, Callable
from datetime import UTC, date, datetime, timedelta
from email.utils import parsedate_to_datetime
from operator import itemgetter
from typing import Any

import httpx

from saferoute_client.client import pause
from saferoute_client.errors import SafeRouteError
from saferoute_client.values import Values

RETRIES = 2
_LONGEST_WAIT_S = 10
"""A longer Retry-After is left to the app, because somebody is waiting for the answer."""
_CLOCK_TOLERANCE_S = 2
"""The Date header counts whole seconds, so a smaller difference is no error of this clock."""
_CONSISTENCY_S = 60


def plain(value: object) -> Any:
    """Return a value as JSON data. NaN becomes null, because it would spoil the whole request."""
    return json.loads(json.dumps(value, default=_text), parse_constant=lambda _: None)


def _text(value: object) -> str:
    if isinstance(value, timedelta):
        return f"{value.total_seconds()} seconds"
    return value.isoformat() if isinstance(value, date) else str(value)


async def retrying(attempt: Callable[[], Awaitable[Any]], retries: int = RETRIES) -> Any:
    """Repeat an attempt after a passing failure."""
    for failures in range(retries):
        try:
            return await attempt()
        except SafeRouteError as error:
            wait_s = error.retry_after or 0
            if not error.is_passing or wait_s > _LONGEST_WAIT_S:
                raise
        await asyncio.sleep(wait_s + pause(failures))
    return await attempt()


def _refusal(response: httpx.Response) -> SafeRouteError:
    """Return the error of a response. Of a proxy's error page, only the status is used."""
    status, wait = response.status_code, response.headers.get("Retry-After", "")
    wait_s = int(wait) if wait.isdecimal() else None
    try:
        code, message, details, hint = itemgetter("code", "message", "details", "hint")(
            response.json()
        )
        argument = response.headers.get("Error-Argument")
        return SafeRouteError(status, code, message, details, hint, wait_s, argument)
    except ValueError, LookupError, TypeError:
        return SafeRouteError(status, "", f"HTTP {status}", retry_after=wait_s)


def _order(token: str) -> list[str]:
    """Return a key by which newer consistency tokens sort later."""
    return [number.zfill(10) for number in re.findall(r"\w+", token)]


class Http:
    """The connection to one server."""

    def __init__(
        self,
        url: str,
        values: Values,
        api_key: str | None,
        timeout_s: float,
        transport: httpx.AsyncBaseTransport | None,
    ) -> None:
        self.url = url.rstrip("/")
        self._transport = transport
        self._pools: dict[object, tuple[httpx.AsyncClient, AsyncGenerator[None]]] = {}
        self._api_key = api_key
        self._timeout_s = timeout_s
        self._written, self._written_until = "", 0.0
        self._values = values
        self._ahead_s: float = values.read("clock-ahead-s") or 0

    def now(self) -> datetime:
        """Return the server's time."""
        return datetime.fromtimestamp(time.time() - self._ahead_s, UTC)

    async def send(
        self,
        path: str,
        body: object,
        *,
        method: str = "POST",
        token: str | None = None,
        key: str | None = None,
    ) -> Any:
        """Send one request, and return its JSON body. Raises SafeRouteError."""
        headers = {
            "Content-Type": "application/json",
            "Authorization": token and f"Bearer {token}",
            "X-API-Key": self._api_key,
            "Idempotency-Key": key,
            "X-Consistency-Token": self._consistency_token(),
        }
        client = await self._pool()
        request = client.build_request(
            method,
            self.url + path,
            content=None if body is None else json.dumps(plain(body)),
            headers={name: value.strip() for name, value in headers.items() if value},
        )
        sent_at = time.time()
        try:
            # httpx limits only each read, which a trickling response never exceeds.
            async with asyncio.timeout(self._timeout_s):
                response = await client.send(request)
            if not response.is_success:
                if (refusal := _refusal(response)).code:
                    self._learn(response.headers, sent_at)
                raise refusal
            # The login page of a Wi-Fi network has status 200 too, and must not count as an answer.
            answer = None if response.status_code == 204 else response.json()
        except (httpx.RequestError, OSError, ValueError) as error:
            raise SafeRouteError(0, "", "No connection") from error
        self._learn(response.headers, sent_at)
        return answer

    async def close(self) -> None:
        """Close the connections."""
        if pool := self._pools.pop(asyncio.get_running_loop(), None):
            await pool[1].aclose()

    async def _pool(self) -> httpx.AsyncClient:
        """Return the connections of the running loop. Each `asyncio.run` has a loop of its own."""

        async def close_with_loop() -> AsyncGenerator[None]:
            try:
                yield  # A loop that ends closes its asynchronous generators.
            finally:
                self._pools.pop(loop, None)
                await client.aclose()

        if (loop := asyncio.get_running_loop()) not in self._pools:
            # An SOS must never wait for a free connection.
            limits = httpx.Limits(max_connections=None)
            client = httpx.AsyncClient(
                timeout=self._timeout_s, transport=self._transport, limits=limits
            )
            self._pools[loop] = (client, close_with_loop())
            await anext(self._pools[loop][1])
        return self._pools[loop][0]

    def _consistency_token(self) -> str:
        return self._written if time.monotonic() < self._written_until else ""

    def _learn(self, headers: httpx.Headers, sent_at: float) -> None:
        token = headers.get("X-Consistency-Token")
        if token and _order(token) >= _order(self._consistency_token()):
            self._written, self._written_until = token, time.monotonic() + _CONSISTENCY_S
        with contextlib.suppress(ValueError):
            # The date was written during the request, so a slow response moves nothing.
            told = parsedate_to_datetime(headers.get("Date", "")).timestamp()
            earliest, latest = sent_at - _CLOCK_TOLERANCE_S, time.time() + _CLOCK_TOLERANCE_S
            if not earliest < told + self._ahead_s < latest:
                self._ahead_s = 0 if earliest < told < latest else time.time() - told
                self._values.write("clock-ahead-s", self._ahead_s)
