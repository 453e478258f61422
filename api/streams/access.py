"""Authentication of watchers, and checks of their access to topics."""

import asyncio
import contextlib
import hashlib
import time
from dataclasses import dataclass
from uuid import UUID

import asyncpg
import orjson

from api.callers import sessions
from api.callers.signing import ROLE
from api.callers.tokens import Tokens
from api.database.servers import Servers
from api.shared.caller import Caller
from api.shared.errors import RequestError
from api.streams.codes import BAD_TOKEN, NO_SHARE, NOT_ALLOWED, ClosedError
from api.streams.hub import GRIDS
from common.redis.client import Redis

_TIMEOUT = 5.0
_SESSION_CHECK_S = 15
"""A connection is closed at most this many seconds after its session has ended."""
_OPENED = "select tasks.note_access_used('link', $1)"
_SHARE = "select live.open_share($1)"
_SHARE_END = "select live.share_end($1)"
_MAY_WATCH = "select live.may_watch($1, $2)"


@dataclass(frozen=True, slots=True)
class Share:
    """A share link's settings: which journey it shows, and how precisely.

    Only positions with a sequence number above `since_seq` are visible.
    """

    share_id: str
    journey_id: str
    since_seq: int
    expires_at: str
    precision: str
    show_route: bool


@dataclass(frozen=True, slots=True)
class Guest:
    """An authenticated watcher: either a user or the holder of a share link."""

    authorization: bytes
    user_id: str | None
    share: Share | None
    valid_until: float
    """Unix time after which the token must be checked again."""

    @property
    def subject(self) -> str:
        """The guest's user id, or their share link's id. Connections are limited per subject."""
        return self.user_id or (self.share.share_id if self.share else "")


class Access:
    """Verifies tokens and decides who may watch a walk."""

    def __init__(self, servers: Servers, tokens: Tokens, redis: Redis) -> None:
        self._servers = servers
        self._tokens = tokens
        self._redis = redis
        self._writes: dict[str, asyncio.Task[None]] = {}

    async def guest(self, authorization: bytes) -> Guest:
        """Authenticate a bearer token, which is a JWT or a share token. Raises ClosedError."""
        token = authorization[7:].strip()
        if authorization[:7].lower() != b"bearer " or not token:
            raise ClosedError(BAD_TOKEN)
        if b"." not in token:
            share = await self._share(token)
            return Guest(authorization, None, share, float("inf"))
        try:
            caller: Caller = await self._tokens.caller(authorization)
        except RequestError as error:
            if error.status != 401:
                raise
            raise ClosedError(BAD_TOKEN, error.body["message"]) from None
        try:
            user_id = str(UUID(caller.user_id))
        except ValueError, TypeError:
            user_id = None
        if caller.role != ROLE or user_id is None:
            raise ClosedError(NOT_ALLOWED)
        if await sessions.has_ended(self._redis, caller):
            raise ClosedError(BAD_TOKEN, "The session has ended. Sign in again.")
        until = time.time() + _SESSION_CHECK_S if caller.session_id else caller.valid_until
        return Guest(authorization, user_id, None, min(until, caller.valid_until))

    async def check(self, guest: Guest, kind: str, topic_id: UUID) -> tuple[int, float] | None:
        """Check the guest's access to a topic. Return None if it is denied.

        If it is allowed, return the sequence number after which the guest may see messages, and the
        size of the grid that positions are rounded to (0 for exact positions).
        """
        text = str(topic_id)
        if kind == "user":
            return (0, 0.0) if guest.user_id == text else None
        if guest.share is not None:
            share = guest.share
            return (share.since_seq, GRIDS[share.precision]) if share.journey_id == text else None
        may = await self._servers.find(_MAY_WATCH, (UUID(guest.user_id), topic_id), _TIMEOUT)
        return (0, 0.0) if may else None

    async def _share(self, token: bytes) -> Share:
        digest = hashlib.sha256(token).digest()
        found = await self._servers.find(_SHARE, (digest,), _TIMEOUT)
        if found is None:
            why = await self._servers.find(_SHARE_END, (digest,), _TIMEOUT)
            raise ClosedError(NO_SHARE, details=why)
        share = orjson.loads(found)
        if not share["is_use_recorded"] and share["share_id"] not in self._writes:
            self._writes[share["share_id"]] = asyncio.create_task(self._record(share["share_id"]))
        return Share(
            share["share_id"],
            share["journey_id"],
            share["since_seq"],
            share["expires_at"],
            share["precision"],
            share["show_route"],
        )

    async def _record(self, share_id: str) -> None:
        """Record that a link was opened. A watcher never waits for this, and it may fail."""
        try:
            with contextlib.suppress(RequestError, asyncpg.PostgresError, OSError):
                await self._servers.write(_OPENED, (UUID(share_id),), _TIMEOUT)
        finally:
            del self._writes[share_id]
