"""Rate limits and circuit breakers for requests to external services.

All processes, including the workers, share this state through the primary database. If the primary
is unreachable, the service is not called, and our response omits the service's data.
"""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import asyncpg
import orjson

from api.database.servers import Servers
from api.shared.errors import RequestError

_RECORD_TIMEOUT = 2.0
_BEGIN = "select tasks.begin_outbound($1, '', false, $2, '0', $3, $4)::text as answer"
_END = "select tasks.end_outbound($1, '', $2, $3, $4, $5)"


@dataclass(frozen=True, slots=True)
class Service:
    """An external service and its rate limit, which applies to all our processes together."""

    name: str
    """The name shown in `ops.outbound_health`, such as `osrm`."""
    per_second: float | None = None
    """The most calls per second, or None for no limit."""
    burst: float = 1
    """The number of calls allowed at once after an idle period."""


class NoAnswerError(Exception):
    """The service gave no usable response."""

    def __init__(self, reason: str, retry_after_s: float | None = None) -> None:
        """Operators see `reason`, so it must not contain a URL, a position or a key.

        `retry_after_s` is set if the service works but asked us to wait that many seconds.
        """
        super().__init__(reason)
        self.reason = reason
        self.retry_after_s = retry_after_s


class Outbound:
    """Applies the shared rate limits and circuit breakers to this process's calls."""

    def __init__(self, servers: Servers) -> None:
        """`servers` provides the connection to the primary."""
        self._servers = servers
        self._pending_writes: set[asyncio.Task[None]] = set()

    def close(self) -> None:
        """Cancel the background tasks that record the outcomes of requests.

        This is safe: if a request's outcome is never recorded, the database's entry for that
        request expires by itself.
        """
        for note in self._pending_writes:
            note.cancel()

    @contextlib.asynccontextmanager
    async def turn(self, service: Service, *, within_s: float) -> AsyncIterator[None]:
        """A context manager around one call to the service.

        It applies the rate limit, the circuit breaker and a timeout of `within_s` seconds, and
        records the call's outcome.

        Raises NoAnswerError if the service may not be called now, or if the call times out. A
        NoAnswerError that is raised inside the block counts as a failure of the service, unless it
        has `retry_after_s`.
        """
        until = asyncio.get_running_loop().time() + within_s
        given = await self._begin_call(service, within_s, until)
        if (refused := given.get("refused")) is not None:
            raise NoAnswerError(f"calls to the routing engine are paused ({refused})")
        call_id = given["call_id"]
        try:
            async with asyncio.timeout_at(until):
                yield
        except NoAnswerError as error:
            outcome = "failed" if error.retry_after_s is None else "limited"
            self._record_outcome(service, call_id, outcome, error.reason, error.retry_after_s)
            raise
        except TimeoutError:
            reason = "the request timed out"
            self._record_outcome(service, call_id, "failed", reason, None)
            raise NoAnswerError(reason) from None
        if given["is_noted"]:
            self._record_outcome(service, call_id, "answered", None, None)

    async def _begin_call(
        self, service: Service, within_s: float, until: float
    ) -> Mapping[str, Any]:
        deadline = timedelta(seconds=within_s)
        arguments = (service.name, deadline, service.per_second, service.burst)
        try:
            async with asyncio.timeout_at(until):
                [row] = await self._servers.write(_BEGIN, arguments, within_s)
        except TimeoutError, RequestError, asyncpg.PostgresError:
            raise NoAnswerError(
                "skipped the routing engine, as PostgreSQL is unavailable"
            ) from None
        given: Mapping[str, Any] = orjson.loads(row["answer"])
        return given

    def _record_outcome(
        self,
        service: Service,
        call_id: str | None,
        outcome: str,
        error: str | None,
        retry_after_s: float | None,
    ) -> None:
        """Record the outcome of a call in the background, so that the caller does not wait."""
        retry_after = None if retry_after_s is None else timedelta(seconds=retry_after_s)

        async def note() -> None:
            with contextlib.suppress(RequestError, asyncpg.PostgresError):
                ended = (service.name, call_id, outcome, error, retry_after)
                await self._servers.write(_END, ended, _RECORD_TIMEOUT)

        task = asyncio.create_task(note())
        self._pending_writes.add(task)
        task.add_done_callback(self._pending_writes.discard)
