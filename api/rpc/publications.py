"""Publish live messages to watchers through Redis sharded pub/sub, after the commit.

A publication only speeds up delivery, because the gateways also poll the database every 2 s.
Requests therefore never wait for Redis. Messages that it does not accept are dropped and counted.

- Channel `live:{<topic>}`, where a topic is `user:<id>` or `journey:<id>`.
- Key `last:{journey:<id>}`: the newest position of a journey, which expires after `KEPT_S` seconds.
  A message of type `erased` deletes it, and is not published.
"""

import asyncio
import contextlib
import hashlib
from typing import Any

import orjson
from redis.exceptions import NoScriptError, RedisError

from api.shared.metrics import PUBLICATIONS
from common.redis.client import Redis, RedisUnavailableError
from common.redis.keys import last_key
from common.redis.scripts import SKIP_THE_DISK

KEPT_S = 600
"""The TTL of a journey's newest position in Redis, in seconds. It must exceed the lag of any
standby that serves reads. It must also stay short, because the deletion of a walk or an account
removes the position only if Redis is up. `core.retentions` states it.
"""
_MAX_IN_FLIGHT = 2048  # the most publications in flight; further ones are dropped

# Store and publish a position only if it is newer than the last one, because two API processes can
# publish out of order.
# KEYS: the last position, the channel. ARGV: the position's seq, the message.
_PUBLISH_POSITION = f"""
local last = redis.call('GET', KEYS[1])
if last and tonumber(string.match(last, '"seq":(%d+)')) >= tonumber(ARGV[1]) then return 0 end
{SKIP_THE_DISK}
redis.call('SET', KEYS[1], ARGV[2], 'EX', {KEPT_S})
redis.call('SPUBLISH', KEYS[2], ARGV[2])
return 1
"""
_PUBLISH_POSITION_SHA = hashlib.sha1(_PUBLISH_POSITION.encode(), usedforsecurity=False).hexdigest()
_SENT, _DROPPED = PUBLICATIONS.labels("sent"), PUBLICATIONS.labels("dropped")


def channel(topic: str) -> str:
    """Return the name of a topic's channel. The braces are a Redis hash tag, which puts the channel
    on the same node as the topic's `last_key`.
    """
    return f"live:{{{topic}}}"


class Publications:
    """Publishes messages to Redis without making the request wait for the reply. Each process has
    one instance.
    """

    def __init__(self, redis: Redis) -> None:
        self._redis = redis
        self._tasks: set[asyncio.Task[None]] = set()

    def publish_all(self, publications: str) -> None:
        """Publish the messages from `core.publish`: a JSON array of objects with topic
        and message.
        """
        for publication in orjson.loads(publications):
            topic, message = publication["topic"], publication["message"]
            name, payload = channel(topic), orjson.dumps(message)
            if message.get("type") == "position":
                key = last_key(topic)
                self._send("EVALSHA", _PUBLISH_POSITION_SHA, 2, key, name, message["seq"], payload)
            elif message.get("type") == "erased":
                self._send("DEL", last_key(topic))
            else:
                self._send("SPUBLISH", name, payload)

    async def close(self) -> None:
        """Wait for the pending publications."""
        while self._tasks:
            await asyncio.wait(self._tasks)

    def _send(self, *command: Any) -> None:
        if len(self._tasks) >= _MAX_IN_FLIGHT:
            _DROPPED.inc()
            return
        task = asyncio.create_task(self._execute(command))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _execute(self, command: tuple[Any, ...]) -> None:
        outcome = _DROPPED
        with contextlib.suppress(RedisUnavailableError, RedisError):
            try:
                await self._redis.execute_command(*command)
            except NoScriptError:  # A new node has not loaded the script yet.
                await self._redis.execute_command("EVAL", _PUBLISH_POSITION, *command[2:])
            outcome = _SENT
        outcome.inc()
