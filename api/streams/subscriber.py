"""Sharded pub/sub for Redis Cluster, with one connection to each master that has our channels.

We do not use redis-py's subscribers: after a master was killed, they lost 600 to 890 of 1,040
messages and never found its replica.

This subscriber checks every channel four times a second. It subscribes again if the connection has
closed or does not answer pings, if the channel's hash slot has moved to another node, or if Redis
has not confirmed the subscription. The cluster's topology comes from `common.redis.client`.

Messages that are published while a channel is not subscribed are lost. The `on_subscribed` callback
therefore reports each confirmed subscription, so that the caller can fetch what it missed.
"""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable
from typing import Any, cast

import hiredis
from redis.asyncio.cluster import ClusterNode

from api.streams.metrics import UNHEARD
from common.redis.client import Redis
from common.redis.nodes import greeting

_CHECK_S = 0.25
_ANSWER_S = 1.0
"""Seconds that a node has to confirm a subscription or answer a ping."""
_TURN_S = 0.01
"""Seconds spent on one node's messages before yielding to the event loop, so that a burst of
positions from one node does not delay an alert from another.
"""

logger = logging.getLogger("saferoute.live")


class Subscriber:
    """Keeps this process subscribed to its Redis channels."""

    def __init__(
        self,
        redis: Redis,
        on_message: Callable[[bytes, bytes], None],
        on_subscribed: Callable[[bytes], None],
    ) -> None:
        """`on_message` is called with a channel and a message. `on_subscribed` is called with a
        channel when Redis confirms its subscription.
        """
        self._redis = redis
        self._on_message = on_message
        self._on_subscribed = on_subscribed
        self._readers: dict[str, _Reader] = {}
        self._reader_of: dict[bytes, _Reader | None] = {}
        # Unconfirmed channels, with the time when SSUBSCRIBE was last sent for each.
        self._unconfirmed: dict[bytes, float] = {}
        self._topology = -1
        self._checking: asyncio.Task[None] | None = None
        self._opening: dict[str, asyncio.Task[None]] = {}
        UNHEARD.set_function(lambda: len(self._unconfirmed))

    def open(self) -> None:
        """Start the periodic check of the subscriptions."""
        self._checking = asyncio.create_task(self._check_periodically())

    async def close(self) -> None:
        """Close all connections."""
        tasks = [*self._opening.values(), *([self._checking] if self._checking else [])]
        for task in tasks:
            task.cancel()
        if tasks:
            await asyncio.wait(tasks)
        for reader in self._readers.values():
            reader.close()

    def listen(self, channel: bytes) -> None:
        """Subscribe to the channel."""
        self._reader_of[channel] = None
        self._unconfirmed[channel] = 0.0
        self._subscribe(channel)

    def hears(self, channel: bytes) -> bool:
        """Return whether Redis has confirmed the subscription to the channel."""
        return channel in self._reader_of and channel not in self._unconfirmed

    def leave(self, channel: bytes) -> None:
        """Unsubscribe from the channel."""
        reader = self._reader_of.pop(channel, None)
        self._unconfirmed.pop(channel, None)
        if reader is not None:
            reader.send(b"SUNSUBSCRIBE", channel)

    def _subscribe(self, channel: bytes) -> None:
        """Send SSUBSCRIBE to the channel's master, or connect to that master first."""
        node = self._redis.master(channel)
        if node is None:
            self._redis.request_check()
            return
        reader = self._readers.get(node.name)
        if reader is None:
            if node.name not in self._opening:
                self._open(node)
            return
        self._unconfirmed[channel] = asyncio.get_running_loop().time()
        self._reader_of[channel] = reader
        reader.send(b"SSUBSCRIBE", channel)

    async def _check_periodically(self) -> None:
        while True:
            await asyncio.sleep(_CHECK_S)
            try:
                self._check_readers()
                self._check_channels()
            except Exception:  # Keep checking whatever fails, or subscriptions would never recover.
                logger.exception(
                    "[live.subscribe_failed] Could not subscribe in Redis. Will retry."
                )

    def _check_readers(self) -> None:
        for name, reader in list(self._readers.items()):
            if reader.is_closed or reader.is_silent():
                reader.close()
                del self._readers[name]
                self._redis.request_check()
                for channel, place in self._reader_of.items():
                    if place is reader:
                        self._reader_of[channel] = None
                        self._unconfirmed[channel] = 0.0
            else:
                reader.ping()

    def _check_channels(self) -> None:
        now = asyncio.get_running_loop().time()
        if self._topology != self._redis.topology:
            self._topology = self._redis.topology
            for channel, reader in self._reader_of.items():
                node = self._redis.master(channel)
                if reader is not None and node is not None and node.name != reader.name:
                    reader.send(b"SUNSUBSCRIBE", channel)
                    self._reader_of[channel] = None
                    self._unconfirmed[channel] = 0.0
        for channel, requested_at in list(self._unconfirmed.items()):
            if now - requested_at > _ANSWER_S:
                self._subscribe(channel)

    def _open(self, node: ClusterNode) -> None:
        task = asyncio.create_task(self._connect(node))
        self._opening[node.name] = task
        task.add_done_callback(lambda _: self._opening.pop(node.name))

    async def _connect(self, node: ClusterNode) -> None:
        with contextlib.suppress(OSError):
            async with asyncio.timeout(self._redis.connect_timeout):
                loop = asyncio.get_running_loop()
                _, reader = await loop.create_connection(
                    lambda: _Reader(node.name, self._push),
                    *(node.host, int(node.port)),
                    ssl=self._redis.tls,
                )
            for command in greeting(node):
                reader.send(*command)
            self._readers[node.name] = reader
            for channel in list(self._unconfirmed):
                at = self._redis.master(channel)
                if at is not None and at.name == node.name:
                    self._subscribe(channel)

    def _push(self, reader: _Reader, found: Any) -> None:
        """Handle a reply or message from a node."""
        if not isinstance(found, list):
            if isinstance(found, hiredis.ReplyError):
                # The error is probably MOVED, which means that another node now has the channel.
                # Refresh the cluster topology, so that the periodic check subscribes on the right
                # node.
                self._redis.request_check()
            return
        kind, channel = found[:2]
        if kind == b"smessage":
            self._on_message(channel, found[2])
            return
        if self._reader_of.get(channel) is not reader:
            return
        if kind == b"ssubscribe":
            if self._unconfirmed.pop(channel, None) is not None:
                self._on_subscribed(channel)
        elif kind == b"sunsubscribe":  # The slot has moved to another node.
            self._reader_of[channel] = None
            self._unconfirmed[channel] = 0.0
            self._redis.request_check()


class _Reader(asyncio.Protocol):
    """A pub/sub connection to one Redis node."""

    def __init__(self, name: str, push: Callable[[_Reader, Any], None]) -> None:
        self.name = name
        self.is_closed = False
        self._push = push
        self._parser = hiredis.Reader()
        self._loop = asyncio.get_running_loop()
        self._pinged_at: float | None = None
        self._is_suspected = False
        self._transport: asyncio.Transport

    def send(self, *command: Any) -> None:
        """Send a command. Its reply goes to `push`."""
        if not self.is_closed:
            self._transport.write(hiredis.pack_command(command))

    def ping(self) -> None:
        """Send a PING unless one is outstanding."""
        if self._pinged_at is None:
            self._pinged_at = self._loop.time()
            self.send(b"PING")

    def is_silent(self) -> bool:
        """Return whether the reply to a ping has been overdue at two consecutive checks.

        A single check is not enough, because the reply may have arrived in time while this process
        was too busy to read it.
        """
        is_late = self._pinged_at is not None and self._loop.time() - self._pinged_at > _ANSWER_S
        is_silent, self._is_suspected = is_late and self._is_suspected, is_late
        return is_silent

    def close(self) -> None:
        self.is_closed = True
        self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._parser.feed(data)
        self._take()

    def _take(self) -> None:
        """Dispatch the messages that have been received. If that takes longer than `_TURN_S`, pause
        reading and continue in a later iteration of the event loop.
        """
        self._pinged_at = None
        until = time.monotonic() + _TURN_S
        while (found := self._parser.gets()) is not False:
            self._push(self, found)
            if time.monotonic() > until:
                self._transport.pause_reading()
                self._loop.call_soon(self._take)
                return
        self._transport.resume_reading()

    def connection_lost(self, error: Exception | None) -> None:
        self.is_closed = True
