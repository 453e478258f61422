"""Sessions in Redis Cluster: one hash per person, with one field per session.

A refresh token is `1.user.session.secret.tag`. Only the secret's SHA-256 is stored. The tag is an
HMAC of the rest, so a forged token is rejected without querying Redis. A forgery therefore cannot
be mistaken for a stolen token, which would end the session.

Each refresh replaces the token. The next secret is the HMAC of the previous one.

- A refresh can be repeated until its successor has been used. The first response may have been
  lost, and a bad network must not sign a walker out.
- A repeat after `SAME_TOKEN_WITHIN` seconds gets the next secret with a random suffix. Only the
  variant that is used first stays valid. Otherwise a thief and the owner could refresh in step for
  ever, each looking like a retry of the other.
- Any other used token or variant counts as stolen, and the session ends for everybody who has it.
- A token that is one rotation newer than the secret stored in Redis is accepted too. Redis
  replicates asynchronously, so it can lose the latest rotation in a failover.

One Lua script performs each rotation atomically.
"""

import hmac
import logging
import secrets
import time
import uuid
from base64 import urlsafe_b64decode, urlsafe_b64encode
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from tenacity import retry, retry_if_exception_type, stop_after_delay, wait_fixed

from api.callers.sessions import IDLE, LIFETIME
from common.redis.client import Redis, RedisUnavailableError
from common.redis.keys import sessions_key

SAME_TOKEN_WITHIN = 10
"""For this many seconds a repeat gets the same token, so that an app's threads agree on it."""
MOST = 20
"""The maximum number of sessions per person. At this limit, creating a session ends the least
recently used session.
"""
_VERSION = "1"
_SECRET_BYTES = 32
_SUFFIX_BYTES = 8
_TAG_BYTES = 16

# Lua helpers to read and write a session. Reading an expired session deletes it.
_READ = f"""
local now = tonumber(ARGV[1])
local function read(id)
  local text = redis.call('HGET', KEYS[1], id)
  if not text then return nil end
  local s = cjson.decode(text)
  if now >= s.used_at + {IDLE} or now >= s.created_at + {LIFETIME} then
    redis.call('HDEL', KEYS[1], id)
    return nil
  end
  return s
end
local function write(id, s)
  redis.call('HSET', KEYS[1], id, cjson.encode(s))
  redis.call('EXPIRE', KEYS[1], {IDLE})
end
"""

# Create a session, evicting the least recently used ones above the maximum.
# ARGV: now, session id, digest, digest of the next secret, device, maximum number of sessions.
_BEGIN = (
    _READ
    + """
local all = redis.call('HGETALL', KEYS[1])
local live = {}
for i = 1, #all, 2 do
  local s = read(all[i])
  if s then live[#live + 1] = {all[i], s.used_at} end
end
table.sort(live, function(a, b) return a[2] < b[2] end)
for i = 1, #live - tonumber(ARGV[6]) + 1 do redis.call('HDEL', KEYS[1], live[i][1]) end
write(ARGV[2], {digest = ARGV[3], next = ARGV[4], device = ARGV[5], created_at = now, used_at = now,
  rotated_at = now})
"""
)

# Rotate a session's secret, or end the session if an old token was reused.
# ARGV: now, session id, digests of the presented secret without its suffix and of the next two,
# digest of the whole presented secret, SAME_TOKEN_WITHIN.
_ROTATE = (
    _READ
    + """
local s = read(ARGV[2])
if not s then return 'none' end
local came = ARGV[3]
if ARGV[6] == s.previous then
  return now <= s.rotated_at + tonumber(ARGV[7]) and 'again' or 'late'
end
if came ~= s.digest and came ~= s.next then
  redis.call('HDEL', KEYS[1], ARGV[2])
  return 'reused'
end
local lost = came ~= s.digest
s.previous, s.digest, s.next = ARGV[6], ARGV[4], ARGV[5]
s.rotated_at, s.used_at = now, now
write(ARGV[2], s)
return lost and 'behind' or 'rotated'
"""
)

# End all of a person's sessions except the given session.
# ARGV: now, id of the session to keep (empty to end all).
_KEEP_ONE = """
for _, id in ipairs(redis.call('HKEYS', KEYS[1])) do
  if id ~= ARGV[2] then redis.call('HDEL', KEYS[1], id) end
end
"""

logger = logging.getLogger("saferoute.api")


class NotASessionError(Exception):
    """The refresh token is invalid, or its session has ended."""


@dataclass(frozen=True, slots=True)
class RefreshToken:
    """The contents of a refresh token whose tag is valid."""

    user_id: str
    session_id: str
    secret: bytes


class Sessions:
    """Begins, renews and ends sessions. Every method can raise RedisUnavailableError."""

    def __init__(self, redis: Redis, secret: bytes) -> None:
        """Derive two HMAC keys from `secret`: the first signs refresh tokens, and the second
        computes a token's next secret.
        """
        self._redis = redis
        self._tag_key = hmac.digest(secret, b"saferoute refresh token tag", "sha256")
        self._next_key = hmac.digest(secret, b"saferoute refresh token successor", "sha256")

    async def begin(self, user_id: str, device: str) -> tuple[str, str]:
        """Create a session, and return its id and first refresh token."""
        session_id = str(uuid.uuid4())
        secret = secrets.token_bytes(_SECRET_BYTES)
        digests = (_digest(secret), _digest(self._successor(secret)))
        await self._run(_BEGIN, user_id, session_id, *digests, device, MOST)
        return session_id, self._serialized(RefreshToken(user_id, session_id, secret))

    async def refresh(self, text: str) -> tuple[RefreshToken, str]:
        """Rotate a refresh token. Return the parsed old token and its replacement."""
        token = self.read(text)
        secret = token.secret[:_SECRET_BYTES]
        successor = self._successor(secret)
        digests = map(_digest, (secret, successor, self._successor(successor), token.secret))
        match await self._rotate(token.user_id, token.session_id, *digests, SAME_TOKEN_WITHIN):
            case b"rotated" | b"again":
                pass
            case b"late":
                successor += secrets.token_bytes(_SUFFIX_BYTES)
            case b"behind":
                logger.warning(
                    "[session.restored] Redis lost a token refresh. The user stays signed in."
                )
            case b"reused":
                logger.warning(
                    "[session.token_reused] Ended a user's session, because its refresh token was "
                    "used twice and may be stolen. The user must sign in again."
                )
                raise NotASessionError
            case _:
                raise NotASessionError
        return token, self._serialized(RefreshToken(token.user_id, token.session_id, successor))

    # A rotation is safe to repeat, so a lost connection need not fail the refresh.
    @retry(
        retry=retry_if_exception_type(RedisUnavailableError),
        stop=stop_after_delay(1),
        wait=wait_fixed(0.1),
        reraise=True,
    )
    async def _rotate(self, user_id: str, *arguments: Any) -> Any:
        return await self._run(_ROTATE, user_id, *arguments)

    def read(self, text: str) -> RefreshToken:
        """Parse a refresh token and verify its tag, without querying Redis."""
        parts = text.split(".")
        if len(parts) != 5 or parts[0] != _VERSION:
            raise NotASessionError
        try:
            user_id, session_id = str(uuid.UUID(parts[1])), str(uuid.UUID(parts[2]))
            secret, tag = _decoded(parts[3]), _decoded(parts[4])
        except ValueError:
            raise NotASessionError from None
        token = RefreshToken(user_id, session_id, secret)
        if not hmac.compare_digest(tag, self._tag(token)):
            raise NotASessionError
        return token

    async def end(self, user_id: str, session_id: str) -> bool:
        """End a session, and return whether it existed."""
        removed: Any = await self._redis.hdel(sessions_key(user_id), session_id)
        return bool(removed)

    async def exists(self, user_id: str, session_id: str) -> bool:
        """Return whether a session has not been ended."""
        return bool(await self._redis.hexists(sessions_key(user_id), session_id))

    async def end_all(self, user_id: str, but: str | None = None) -> None:
        """End all of a person's sessions, except the one with the id `but`."""
        await self._run(_KEEP_ONE, user_id, but or "")

    async def _run(self, script: str, user_id: str, *arguments: Any) -> Any:
        now = f"{time.time():.3f}"
        return await self._redis.eval(script, 1, sessions_key(user_id), now, *arguments)

    def _successor(self, secret: bytes) -> bytes:
        return hmac.digest(self._next_key, secret, "sha256")

    def _serialized(self, token: RefreshToken) -> str:
        parts = (_encoded(token.secret), _encoded(self._tag(token)))
        return ".".join((_VERSION, token.user_id, token.session_id, *parts))

    def _tag(self, token: RefreshToken) -> bytes:
        text = f"{_VERSION}.{token.user_id}.{token.session_id}.".encode()
        return hmac.digest(self._tag_key, text + token.secret, "sha256")[:_TAG_BYTES]


def _digest(secret: bytes) -> str:
    return _encoded(sha256(secret).digest())


def _encoded(data: bytes) -> str:
    return urlsafe_b64encode(data).rstrip(b"=").decode()


def _decoded(text: str) -> bytes:
    return urlsafe_b64decode(text.encode("ascii") + b"=" * (-len(text) % 4))
