"""Rate limits, counted in Redis for all API processes together.

The limits are rows of `core.rate_limits`. A request costs one round trip, because the script that
counts it also returns the remaining quota for the headers.

- Hard limits (`is_hard`) must never be exceeded in any window. They use the moving window of the
  `limits` library, which stores each request's time.
- Other limits use a sliding-window counter over two fixed windows. The earlier window is
  weighted by how much of it lies within the last `window_s` seconds.

While Redis is down, each process counts in its own memory, so N processes admit up to N times the
limit. Requests for sign-in, sign-up and verification codes are refused instead (SR047), because a
weaker limit there would let attacks succeed. Endpoint classes without a limit, such as SOS, never
use Redis.
"""

import functools
import hashlib
import ipaddress
import logging
import math
import time
from contextlib import nullcontext
from typing import Any, NamedTuple

from limits.aio.storage.redis.bridge import RedisBridge
from limits.storage import MemoryStorage
from limits.strategies import MovingWindowRateLimiter, SlidingWindowCounterRateLimiter
from redis.exceptions import NoScriptError

from api.catalogue.cache import Catalogue
from api.catalogue.policies import Policy
from api.shared.caller import Caller
from api.shared.errors import Headers, RequestError
from common.redis.client import Redis, RedisUnavailableError
from common.redis.scripts import SKIP_THE_DISK
from common.redis.timeouts import extended_timeout

logger = logging.getLogger("saferoute.api")

FAIL_CLOSED = frozenset({"sign_in", "sign_up", "codes"})
"""The endpoint classes whose calls are refused while Redis is down."""
_BRIEF_S = 300
"""A restart of Redis may reset a counter that expires within this many seconds."""


class Standing(NamedTuple):
    """The result of counting a call against a limit."""

    is_admitted: bool
    remaining: int
    reset: float
    """Seconds until the caller regains some quota.

    If the request was refused, this is the time until a retry would be admitted.
    """


class _Script:
    """A Lua script that is sent to each Redis node once, and then called by its SHA-1 digest."""

    def __init__(self, source: str) -> None:
        self._source = source
        self._digest = hashlib.sha1(source.encode(), usedforsecurity=False).hexdigest()

    async def run(self, redis: Redis, keys: tuple[str, ...], *arguments: Any) -> Any:
        call = (len(keys), *keys, *arguments)
        try:
            return await redis.execute_command("EVALSHA", self._digest, *call)
        except NoScriptError:  # This node has not seen the script yet.
            return await redis.execute_command("EVAL", self._source, *call)


# The sliding-window counter. We use our own script because it takes 16 us in Redis, while the
# `limits` library needs 22 us, or 30 us with a second script for the remaining quota.
# KEYS: the counts of the previous and the current window. ARGV: the limit, the weight of the
# previous window, the current count's lifetime in seconds, the request's cost.
_COUNTER = _Script(
    f"""
local counts = redis.call('MGET', KEYS[1], KEYS[2])
local last, current = tonumber(counts[1] or 0), tonumber(counts[2] or 0)
local cost = tonumber(ARGV[4])
if math.floor(last * ARGV[2]) + current + cost > tonumber(ARGV[1]) then
    return {{0, last, current}}
end
if tonumber(ARGV[3]) <= {_BRIEF_S} then {SKIP_THE_DISK} end
if redis.call('INCRBY', KEYS[2], cost) == cost then
    redis.call('EXPIRE', KEYS[2], ARGV[3])
end
return {{1, last, current + cost}}
"""
)
# The moving window. It combines two scripts of the `limits` library, so that one round trip both
# counts a request and returns the quota. It uses Redis's clock, which all processes share.
# ARGV: the limit, the window in seconds, the request's cost.
_MOVING = _Script(
    f"""
local clock = redis.call('TIME')
local now = clock[1] + clock[2] / 1000000
local function acquire(ARGV)
{RedisBridge.SCRIPT_ACQUIRE_MOVING_WINDOW.decode()}
end
local function entries(ARGV)
{RedisBridge.SCRIPT_MOVING_WINDOW.decode()}
end
local is_admitted = acquire({{now, ARGV[1], ARGV[2], ARGV[3]}})
local window = entries({{now - ARGV[2], ARGV[1]}}) or {{now, 0}}
return {{is_admitted and 1 or 0, window[2], tostring(window[1] + ARGV[2] - now)}}
"""
)


class LocalCounts(MemoryStorage):
    """The in-memory store of the `limits` library, changed to delete expired entries only every ten
    seconds.

    By default it starts a thread every 10 ms that scans all keys and stalls the event loop.
    Deleting less often is safe, because expired entries are never counted.
    """

    _next_sweep = 0.0

    # We override a private method, because the library has no setting for the interval.
    def _MemoryStorage__schedule_expiry(self) -> None:  # noqa: N802
        if (now := time.monotonic()) >= self._next_sweep:
            self._next_sweep = now + 10
            super()._MemoryStorage__schedule_expiry()  # type: ignore[misc]


class Limits:
    """Applies the rate limits to requests."""

    def __init__(self, redis: Redis, catalogue: Catalogue) -> None:
        """Count calls in Redis, against the limits in the catalogue."""
        self._redis = redis
        self._catalogue = catalogue
        self._is_local = False
        # Use the synchronous store: the `limits` library's asynchronous one scans all keys at every
        # hit (1.2 ms at 10,000 keys).
        memory = LocalCounts()
        self._local = {
            False: SlidingWindowCounterRateLimiter(memory),
            True: MovingWindowRateLimiter(memory),
        }

    async def admit(
        self,
        endpoint_class: str,
        caller: Caller,
        client: str,
        address: str | None = None,
        cost: int = 1,
    ) -> Headers:
        """Count one call, and return the headers that report the remaining quota.

        `client` is the caller's IP address. `address` is the normalized phone number or e-mail
        address that the call is about. An anonymous call counts as `cost` calls. Raises SR070 if a
        limit is exceeded. Raises SR047 if Redis is down and the endpoint class is in `FAIL_CLOSED`.
        """
        policies = self._catalogue.contents.policies.get(endpoint_class)
        if policies is None:
            return []
        headers: Headers = []
        found = policies.of(caller, network(client))
        if found is not None:
            is_anonymous = caller.user_id is None and caller.api_key_id is None
            cost = min(cost, found[0].amount) if is_anonymous else 1
            headers = await self._admit(endpoint_class, *found, cost)
        if address is not None and policies.address is not None:
            digest = hashlib.sha256(address.encode()).hexdigest()
            # Do not return the headers of the per-address limit. Its remaining quota shows whether
            # others have used that number or address, which would reveal who has an account.
            await self._admit(endpoint_class, policies.address, digest)
        return headers

    async def _admit(
        self, endpoint_class: str, policy: Policy, subject: str, cost: int = 1
    ) -> Headers:
        try:
            count = self._moving if policy.is_hard else self._counter
            with extended_timeout() if endpoint_class in FAIL_CLOSED else nullcontext():
                standing = await count(policy, subject, cost)
            is_local = False
            if self._is_local:
                self._log_redis_up()
        except RedisUnavailableError as error:
            self._log_redis_down(error)
            if endpoint_class in FAIL_CLOSED:
                raise self._catalogue.contents.error("SR047") from None
            standing = self._count_locally(policy, subject, cost)
            is_local = True
        policy.count(is_admitted=standing.is_admitted, is_local=is_local)
        headers = policy.headers(standing.remaining, math.ceil(standing.reset))
        if not standing.is_admitted:
            raise self._refusal(headers, standing.reset)
        return headers

    async def _counter(self, policy: Policy, subject: str, cost: int) -> Standing:
        window = policy.window_s
        index, passed = divmod(time.time(), window)
        tag = f"{{{policy.prefix}:{subject}}}"
        # Each count must live for two windows: first as the current count, then as the previous
        # one. Keep it 60 s longer, because the API processes' clocks may differ.
        keys = (f"{tag}{index - 1:.0f}", f"{tag}{index:.0f}")
        is_admitted, last, current = await _COUNTER.run(
            self._redis, keys, policy.amount, 1 - passed / window, 2 * window + 60, cost
        )
        left = window - passed
        counted = math.floor(last * left / window) + current
        if is_admitted:
            return Standing(True, max(policy.amount - counted, 0), left)
        return Standing(
            False, max(policy.amount - counted, 0), wait(policy, last, current, left, cost)
        )

    async def _moving(self, policy: Policy, subject: str, cost: int) -> Standing:
        is_admitted, count, reset = await _MOVING.run(
            self._redis, (f"{policy.prefix}:{subject}",), policy.amount, policy.window_s, cost
        )
        return Standing(bool(is_admitted), max(policy.amount - count, 0), float(reset))

    def _count_locally(self, policy: Policy, subject: str, cost: int) -> Standing:
        limiter = self._local[policy.is_hard]
        is_admitted = limiter.hit(policy.item, policy.prefix, subject, cost=cost)
        reset, remaining = limiter.get_window_stats(policy.item, policy.prefix, subject)
        return Standing(is_admitted, remaining, max(reset - time.time(), 0))

    def _refusal(self, headers: Headers, reset: float) -> RequestError:
        error = self._catalogue.contents.error("SR070")
        error.extra.update((name.decode(), value.decode()) for name, value in headers)
        error.extra["retry-after"] = str(max(math.ceil(reset), 1))
        return error

    def _log_redis_down(self, error: RedisUnavailableError) -> None:
        if not self._is_local:
            self._is_local = True
            logger.warning(
                "[limits.counted_locally] Cannot count rate limits in Redis (%s). Each API process "
                "counts by itself until Redis recovers.",
                error,
            )

    def _log_redis_up(self) -> None:
        """Log the recovery, but only once all Redis masters are up. One successful command does not
        prove that, because it reaches only one master.
        """
        if self._redis.is_up and not (self._redis.full.sentences or self._redis.refusing.sentences):
            self._is_local = False
            logger.info("[limits.counted_in_redis] Rate limits are counted in Redis again.")


def wait(policy: Policy, last: int, current: int, left: float, cost: int = 1) -> float:
    """Return the seconds until the sliding-window counter would admit a refused request, assuming
    that no other request is counted first.

    `last` and `current` are the counts of the previous and the current window. `left` is the number
    of seconds left in the current window.
    """
    window, amount = policy.window_s, policy.amount - cost + 1
    # The request can be admitted in the current window, once the weight of the previous window's
    # count has fallen enough.
    if current < amount:
        return left - window * (amount - current) / last
    # The current window is full, so the request must wait for the next one.
    return left + window * (1 - amount / current)


@functools.lru_cache(10_000)
def network(client: str) -> str:
    """Return the key under which a client is rate-limited: its IPv4 address, or the /64 network of
    its IPv6 address.
    """
    try:
        address = ipaddress.ip_address(client)
    except ValueError:
        return "unknown"
    if isinstance(address, ipaddress.IPv4Address):
        return str(address)
    if address.ipv4_mapped is not None:
        return str(address.ipv4_mapped)
    return str(ipaddress.IPv6Network((address.packed[:8] + bytes(8), 64)))
