"""Authentication by an integrator's API key.

A process caches the digests of all valid keys. So an unknown key costs no query, however many are
tried, and the timing of a failed lookup reveals nothing about a real key. The cache is dropped when
the database notifies us that a key has changed, and after `_CACHE_S` seconds in case a notification
was lost.
"""

import asyncio
import contextlib
import time
from hashlib import sha256

import asyncpg
import orjson

from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.shared.caller import Caller
from api.shared.errors import RequestError, unavailable

HEADER = b"x-api-key"
ROLE = "integrator"
_CACHE_S = 30.0  # A revoked key works for up to this long if its notification is lost.
_RECORD_USE_EVERY_S = 3600.0  # minimum time between two updates of a key's last use
_VALID_KEYS = "select api_key_id::text, digest, scopes, expires_at from core.live_api_keys()"
_RECORD_USE = "select core.note_api_key_used($1::text::uuid)"


class ApiKeys:
    """A cache of the API keys that are valid now."""

    def __init__(self, servers: Servers, catalogue: Catalogue) -> None:
        """Start with an empty cache. The keys are loaded when the first request with an API key
        arrives.
        """
        self._servers = servers
        self._catalogue = catalogue
        self._callers: dict[bytes, Caller] = {}
        self._stale_at = float("-inf")
        self._changes = 0
        self._reading: asyncio.Task[None] | None = None
        self._recorded_at: dict[str, float] = {}
        self._recordings: set[asyncio.Task[None]] = set()

    async def caller(self, key: bytes, authorization: bytes | None) -> Caller:
        """Return the caller for the key in the X-API-Key header.

        Raises 401 if the key is invalid. Raises 400 if the request also has a bearer token, because
        we cannot know which of the two credentials the caller meant to use.
        """
        if authorization is not None and authorization[:7].lower() == b"bearer ":
            raise self._catalogue.contents.error("SR062")
        if time.monotonic() >= self._stale_at:
            await self._read()
        caller = self._callers.get(sha256(key).digest())
        if caller is None or time.time() >= caller.valid_until:
            refusal = self._catalogue.contents.error("SR060")
            refusal.extra["www-authenticate"] = "ApiKey"
            raise refusal
        self._record_use(caller.api_key_id or "")
        return caller

    def forget(self) -> None:
        """Invalidate the cache, so that the next request with a key reloads it."""
        self._changes += 1
        self._stale_at = float("-inf")

    async def _read(self) -> None:
        """Reload the keys. Concurrent requests share one query."""
        if self._reading is None or self._reading.done():
            self._reading = asyncio.create_task(self._read_live())
        await asyncio.shield(self._reading)

    async def _read_live(self) -> None:
        while time.monotonic() >= self._stale_at:
            changes, began = self._changes, time.monotonic()
            try:
                (rows,) = await self._servers.fetch_all((_VALID_KEYS,))
            except asyncpg.PostgresError:
                raise unavailable(
                    "Could not check the API key in the database. Retry shortly."
                ) from None
            self._callers = {row["digest"]: _caller(row) for row in rows}
            # If a key changed during the query, these rows may be outdated, so read again.
            if changes == self._changes:
                self._stale_at = began + _CACHE_S

    def _record_use(self, api_key_id: str) -> None:
        """Record in the background that the key was used, at most once an hour."""
        now = time.monotonic()
        if now - self._recorded_at.get(api_key_id, float("-inf")) >= _RECORD_USE_EVERY_S:
            self._recorded_at[api_key_id] = now
            task = asyncio.create_task(self._write_last_use(api_key_id))
            self._recordings.add(task)
            task.add_done_callback(self._recordings.discard)

    async def _write_last_use(self, api_key_id: str) -> None:
        # Ignore failures, such as a missing primary. A request with this key will try again after
        # an hour.
        with contextlib.suppress(RequestError, asyncpg.PostgresError):
            await self._servers.write(_RECORD_USE, [api_key_id], timeout=5)


def _caller(row: asyncpg.Record) -> Caller:
    ends = row["expires_at"]
    return Caller(
        ROLE,
        orjson.dumps({"role": ROLE, "api_key_id": row["api_key_id"]}).decode(),
        is_known=True,
        valid_until=ends.timestamp() if ends else float("inf"),
        api_key_id=row["api_key_id"],
        scopes=frozenset(row["scopes"]),
    )
