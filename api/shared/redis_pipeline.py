"""A pipelined connection to each Redis master, shared by the whole process.

Every request checks a rate limit, and redis-py is slow at that: it takes a connection for each
command, writes, and waits for the reply. This module instead writes all commands of one event-loop
iteration together, and reads the replies in order. With 16 requests in flight, a check costs 30 us
of CPU instead of 116, and takes 0.6 times as long as a redis-py GET instead of 2.1 times.

`common.redis.client` still tracks the masters, and is the fallback if there is no connection yet,
a slot has moved or a script is not loaded.
"""

import asyncio
import contextlib
from collections import deque
from typing import Any, cast

import hiredis
from redis.asyncio.cluster import ClusterNode
from redis.exceptions import RedisError

from common.redis import patience
from common.redis.client import BUDGET_S, Redis, RedisGoneError
from common.redis.nodes import greeting

# The last 10 ms of a command's timeout run on a second timer. If the event loop was busy until the
# first timer fired, replies may have arrived but not been read. The second timer lets the loop read
# them before we treat Redis as unavailable.
_GRACE_S = 0.01


class RedisPipeline:
    """One pipelined connection per Redis master, opened on first use."""

    def __init__(self, redis: Redis) -> None:
        self._redis = redis
        self._connections: dict[str, _PipelinedConnection] = {}
        self._openings: dict[str, asyncio.Task[None]] = {}

    async def ask(self, key: str, *command: str | float) -> Any:
        """Run a command on the key's master. Raises RedisGoneError after its timeout."""
        connection = self._connection_for(key)
        # All commands of a pipelined connection share the short timeout.
        if connection is not None and not patience.extra_s():
            answer = await connection.ask(command)
            if not isinstance(answer, hiredis.ReplyError):
                return answer
        return await self._redis.execute_command(*command)

    def send(self, key: str, command: tuple[Any, ...]) -> "asyncio.Future[Any] | None":
        """Send a command without creating a task. Return None if there is no connection yet.

        Otherwise return a future for the reply, which may be a Redis error reply. The future raises
        RedisGoneError if the connection is lost.
        """
        connection = self._connection_for(key)
        return None if connection is None else connection.ask(command)

    async def close(self) -> None:
        """Close all connections."""
        for opening in list(self._openings.values()):
            opening.cancel()
            await asyncio.wait([opening])
        for connection in self._connections.values():
            connection.close()

    def _connection_for(self, key: str) -> "_PipelinedConnection | None":
        """Return the connection to the key's master, or start connecting and return None."""
        nodes = self._redis.nodes_manager.slots_cache.get(self._redis.keyslot(key))
        if not nodes:
            return None
        connection = self._connections.get(nodes[0].name)
        if connection is not None and not connection.is_closed:
            return connection
        # Do not add handshakes to the load of a master that is already too slow.
        if nodes[0].name not in self._openings and self._redis.master(key) is not None:
            self._open(nodes[0])
        return None

    def _open(self, node: ClusterNode) -> None:
        task = asyncio.create_task(self._connect(node))
        self._openings[node.name] = task
        task.add_done_callback(lambda _: self._openings.pop(node.name))

    async def _connect(self, node: ClusterNode) -> None:
        # Ignore a failure to connect: common.redis.client logs the problem, and a later request
        # tries again.
        with contextlib.suppress(OSError, RedisError, RedisGoneError):
            async with asyncio.timeout(self._redis.connect_timeout):
                loop = asyncio.get_running_loop()
                _, connection = await loop.create_connection(
                    _PipelinedConnection, node.host, int(node.port), ssl=self._redis.tls
                )
                if all([await connection.ask(command) == b"OK" for command in greeting(node)]):
                    self._connections[node.name] = connection
                else:
                    connection.close()


class _PipelinedConnection(asyncio.Protocol):
    """A connection that batches commands and matches the replies to them in order."""

    def __init__(self) -> None:
        self.is_closed = False
        self._loop = asyncio.get_running_loop()
        self._reader = hiredis.Reader()
        self._unsent: list[bytes] = []
        self._waiting: deque[tuple[float, asyncio.Future[Any]]] = deque()
        self._timer: asyncio.TimerHandle | None = None
        self._transport: asyncio.Transport

    def ask(self, command: tuple[Any, ...]) -> asyncio.Future[Any]:
        """Queue a command. Return a future for its reply, which may be an error reply."""
        if not self._unsent:
            self._loop.call_soon(self._send)
        self._unsent.append(hiredis.pack_command(command))
        answer = self._loop.create_future()
        self._waiting.append((self._loop.time(), answer))
        if self._timer is None:
            self._timer = self._loop.call_later(BUDGET_S - _GRACE_S, self._check_timeout)
        return answer

    def close(self) -> None:
        """Abort the connection, which fails all pending commands."""
        self.is_closed = True
        self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._reader.feed(data)
        while (found := self._reader.gets()) is not False:
            _, answer = self._waiting.popleft()
            if not answer.done():  # It is already done if the HTTP request was cancelled.
                answer.set_result(found)

    def connection_lost(self, error: Exception | None) -> None:
        self.is_closed = True
        if self._timer is not None:
            self._timer.cancel()
        for _, answer in self._waiting:
            if not answer.done():
                answer.set_exception(RedisGoneError("the server closed the connection"))

    def _send(self) -> None:
        unsent, self._unsent = self._unsent, []
        if not self.is_closed:
            self._transport.write(b"".join(unsent))

    def _check_timeout(self) -> None:
        """Check whether the oldest pending command has timed out. A single timer runs this check
        about every 40 ms, because a timer for each command would cost 1.4 us per command.
        """
        self._timer = None
        if self._waiting:
            asked, oldest = self._waiting[0]
            left = asked + BUDGET_S - _GRACE_S - self._loop.time()
            if left > 0:
                self._timer = self._loop.call_later(left, self._check_timeout)
            else:
                self._timer = self._loop.call_later(_GRACE_S, self._close_if_unanswered, oldest)

    def _close_if_unanswered(self, oldest: asyncio.Future[Any]) -> None:
        if self._waiting and self._waiting[0][1] is oldest:
            self.close()
        else:
            self._check_timeout()
