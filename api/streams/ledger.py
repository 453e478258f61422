"""Reads missed messages from the database, every 2 s and as soon as a gap in the sequence numbers
is noticed.

A poll asks which inboxes and walks have changed, and reads only those. If Redis is down, alerts
therefore still arrive, up to 2 s late.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import Any

from api.database.servers import Servers
from api.shared.errors import RequestError
from api.streams.hub import NOT_YET, Hub, Topic
from api.streams.leases import Leases
from api.streams.metrics import READINGS

POLL_S = 2.0
"""Seconds between polls, which is the longest delay of an alert without Redis."""
_TIMEOUT = 5.0
_RETRY_S = 0.2  # Pause before retrying a failed read.
# A worker ends a countdown a moment after it is due. Its alert is looked for after these delays.
_EXPECTED_AFTER_S = (0.0, 0.2, 0.4, 0.7, 1.0)
_PAGE = 100  # The maximum number of rows per topic that live.inboxes_since returns.
_INBOXES = "select user_id, sequence, message from live.inboxes_since($1, $2)"
_STATES = "select journey_id, seq, message::text from live.journeys_since($1, $2)"
_ALERTS = "select journey_id, alert from live.journey_alerts($1)"
_CHANGES = "select id_suffixes, bookmark, read_at from live.changes_since($1)"

logger = logging.getLogger("saferoute.live")


class Ledger:
    """Polls the database for inbox entries, walk states and ended shares."""

    def __init__(self, servers: Servers, hub: Hub, leases: Sequence[Leases]) -> None:
        self._servers = servers
        self._hub = hub
        self._leases = leases
        self._bookmark: str | None = None
        self._wanted: dict[Topic, None] = {}
        self._unfinished: set[Topic] = set()  # A slow watcher has not taken all their messages.
        self._news = asyncio.Event()
        self._tasks: list[asyncio.Task[None]] = []
        self._knows_changes = True
        self._is_read_failing = False
        self.on_current: Callable[[], Awaitable[None]] | None = None
        """Awaited after each poll that has found out exactly what has changed."""

    def open(self) -> None:
        """Start polling."""
        self._tasks = [
            asyncio.create_task(self._keep_polling()),
            asyncio.create_task(self._read_scheduled()),
        ]

    async def close(self) -> None:
        for task in self._tasks:
            task.cancel()
        if self._tasks:
            await asyncio.wait(self._tasks)

    def ask(self, topic: Topic) -> None:
        """Schedule a read of the topic, batched with other pending topics."""
        self._wanted[topic] = None
        self._news.set()

    def expect(self, topic: Topic, seconds: float) -> None:
        """Schedule reads of a topic that will have an alert in so many seconds."""
        for delay in _EXPECTED_AFTER_S:
            asyncio.get_running_loop().call_later(seconds + delay, self.ask, topic)

    async def poll(self) -> None:
        """Schedule reads of the topics that have changed, and end any access that has run out."""
        while self._unfinished:
            self.ask(self._unfinished.pop())
        if self._hub.is_empty and all(leases.is_empty for leases in self._leases):
            self._bookmark = None
            return
        try:
            now = await self._read_changes()
            if self.on_current and self._knows_changes and not self._is_read_failing:
                await self.on_current()
            for leases in self._leases:
                await leases.renew(now)
        except RequestError:
            READINGS.labels("failed").inc()
        except Exception:  # Keep polling whatever fails, or missed messages would never arrive.
            READINGS.labels("failed").inc()
            logger.exception("[live.poll_failed] Could not poll for watchers' updates. Will retry.")

    async def catch_up(self) -> None:
        """Read the scheduled topics from the primary, because a standby may lag."""
        while self._wanted:
            wanted, self._wanted = self._wanted, {}
            try:
                await self._read_topics("news", wanted, is_primary=True)
            except Exception:
                self._wanted.update(wanted)
                raise

    async def _keep_polling(self) -> None:
        while True:
            await asyncio.sleep(POLL_S)
            await self.poll()

    async def _read_changes(self) -> float:
        """Note what has changed since the last poll. Return the database's Unix time."""
        READINGS.labels("poll").inc()
        try:
            [[suffixes, self._bookmark, now]] = await self._servers.write(
                _CHANGES, [self._bookmark], _TIMEOUT, is_priority=True
            )
        except Exception:
            # Only the primary can list the changes, but a standby may have new alerts.
            await self._read_topics("poll", self._hub.changed(None), is_primary=False)
            raise
        for topic in self._hub.changed(suffixes):
            self.ask(topic)
            # While every poll reads everything, devices get no heartbeat and poll by themselves.
            if suffixes is not None or self._knows_changes:
                self._hub.report_change(topic)
        self._knows_changes = suffixes is not None
        for leases in self._leases:
            leases.invalidate(suffixes)
        return float(now)

    async def _read_scheduled(self) -> None:
        while True:
            await self._news.wait()
            self._news.clear()
            try:
                await self.catch_up()
                self._is_read_failing = False
            except Exception as error:
                self._is_read_failing = True
                READINGS.labels("failed").inc()
                if not isinstance(error, RequestError):
                    logger.exception(
                        "[live.read_failed] Could not read updates from PostgreSQL for people who "
                        "follow a walk live, so their view may be out of date. Will retry."
                    )
                await asyncio.sleep(_RETRY_S)
                self._news.set()

    async def _read_topics(
        self, reason: str, topics: Collection[Topic], *, is_primary: bool
    ) -> None:
        for journeys in (False, True):
            alike = [topic for topic in topics if topic.is_journey == journeys]
            await self._read(reason, alike, is_primary=is_primary)

    async def _read(self, reason: str, topics: list[Topic], *, is_primary: bool) -> None:
        """Send missed messages to the watchers of topics of one kind."""
        # Create no object per topic: thousands of them would set off the garbage collector, which
        # then scans every connection.
        behind = {topic: since for topic in topics if (since := topic.since) != NOT_YET}
        if not behind:
            return
        READINGS.labels(reason).inc()
        statement = _STATES if topics[0].is_journey else _INBOXES
        by_id = {topic.id: topic for topic in behind}
        arguments = list(by_id), [behind[topic] for topic in by_id.values()]
        ask = self._servers.write if is_primary else self._servers.read
        rows = await ask(statement, arguments, _TIMEOUT, is_priority=True)
        found: dict[Any, list[tuple[int, bytes]]] = {}
        for key, seq, message in rows:
            found.setdefault(key, []).append((seq, message.encode()))
        for key, messages in found.items():
            topic, has_more = by_id[key], len(messages) == _PAGE
            if self._hub.read(topic, behind[topic], messages) and has_more:
                self.ask(topic)
            elif has_more or topic.since < messages[-1][0]:
                self._unfinished.add(topic)
        if is_primary and topics[0].is_journey:  # A lagging standby would take an SOS back.
            for key, alert in await ask(_ALERTS, arguments[:1], _TIMEOUT, is_priority=True):
                self._hub.alerted(by_id[key], alert)
