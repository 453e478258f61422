"""Reads missed messages from the database, every 2 s and as soon as a gap in the sequence numbers
is noticed.

One query covers the inboxes of all users who are connected to this process, and a second query
covers all watched journeys. If Redis is down, alerts therefore still arrive, up to 2 s late.
"""

import asyncio
import itertools
import logging
from collections.abc import Callable, Collection
from typing import Any
from uuid import UUID

from api.database.servers import Servers
from api.shared.errors import RequestError
from api.streams.hub import NOT_YET, Hub, Topic
from api.streams.metrics import READINGS

POLL_S = 2.0
"""Seconds between polls, which is the longest delay of an alert without Redis."""
_TIMEOUT = 5.0
_RETRY_S = 0.2  # Pause before retrying a failed read.
_PAGE = 100  # The maximum number of rows per topic that live.inboxes_since returns.
_INBOXES = "select user_id, sequence, message from live.inboxes_since($1, $2)"
_STATES = "select journey_id, seq, message::text from live.journeys_since($1, $2)"
_CLOSED = "select * from live.closed_shares($1)"
_ENDED = (
    "select * from unnest($1::uuid[], $2::uuid[]) as w (user_id, journey_id)"
    " where not live.may_watch(w.user_id, w.journey_id)"
)
_WALKS_EVERY = 5
"""Access to walks is rechecked at every fifth poll.

A contact may watch a walk only while it has an open alert, but can therefore still see it for about
10 s after the alert has ended.
"""

logger = logging.getLogger("saferoute.live")


class Ledger:
    """Polls the database for inbox entries, walk states and ended shares."""

    def __init__(
        self,
        servers: Servers,
        hub: Hub,
        shares: Callable[[], Collection[str]],
        walks: Callable[[], Collection[tuple[UUID, UUID]]],
    ) -> None:
        """`shares` returns the ids of the share links that are in use. `walks` returns a (user id,
        journey id) pair for each journey that a signed-in user is watching.
        """
        self._servers = servers
        self._hub = hub
        self._shares = shares
        self._walks = walks
        self._closed: Callable[[str], None] = lambda _: None
        self._ended: Callable[[UUID, UUID], None] = lambda *_: None
        self._wanted: dict[Topic, None] = {}
        self._news = asyncio.Event()
        self._tasks: list[asyncio.Task[None]] = []

    def open(self, closed: Callable[[str], None], ended: Callable[[UUID, UUID], None]) -> None:
        """Start polling.

        `closed` is called with the id of each share link that has ended. `ended` is called with a
        user id and a journey id when that user may no longer watch that walk.
        """
        self._closed, self._ended = closed, ended
        self._tasks = [
            asyncio.create_task(self._poll()),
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

    async def _poll(self) -> None:
        for number in itertools.count(1):
            await asyncio.sleep(POLL_S)
            try:
                for journeys in (False, True):
                    topics = self._hub.topics(journeys=journeys)
                    for topic in await self._read("poll", topics, is_primary=False):
                        self.ask(topic)
                await self._check_shares()
                if number % _WALKS_EVERY == 0:
                    await self._check_walks()
            except RequestError:
                READINGS.labels("failed").inc()
            except Exception:  # Keep polling whatever fails, or missed messages would never arrive.
                READINGS.labels("failed").inc()
                logger.exception(
                    "[live.poll_failed] Could not poll for watchers' updates. Will retry."
                )

    async def _read_scheduled(self) -> None:
        """Read the scheduled topics from the primary, because a standby may lag."""
        while True:
            await self._news.wait()
            self._news.clear()
            wanted, self._wanted = list(self._wanted), {}
            try:
                for journeys in (False, True):
                    topics = [topic for topic in wanted if topic.is_journey == journeys]
                    for topic in await self._read("news", topics, is_primary=True):
                        self.ask(topic)
            except Exception as error:
                READINGS.labels("failed").inc()
                if not isinstance(error, RequestError):
                    logger.exception(
                        "[live.read_failed] Could not read updates from PostgreSQL for people who "
                        "follow a walk live, so their view may be out of date. Will retry."
                    )
                self._wanted.update(dict.fromkeys(wanted))
                await asyncio.sleep(_RETRY_S)
                self._news.set()

    async def _read(self, reason: str, topics: list[Topic], *, is_primary: bool) -> list[Topic]:
        """Send missed messages to watchers. Return the topics that have another page to read."""
        # Create no object per topic: thousands of them would set off the garbage collector, which
        # then scans every connection.
        behind = {topic: since for topic in topics if (since := topic.since) != NOT_YET}
        if not behind:
            return []
        READINGS.labels(reason).inc()
        statement = _STATES if topics[0].is_journey else _INBOXES
        by_id = {topic.id: topic for topic in behind}
        arguments = list(by_id), [behind[topic] for topic in by_id.values()]
        ask = self._servers.write if is_primary else self._servers.read
        rows = await ask(statement, arguments, _TIMEOUT, is_priority=True)
        found: dict[Any, list[tuple[int, bytes]]] = {}
        for key, seq, message in rows:
            found.setdefault(key, []).append((seq, message.encode()))
        more = []
        for key, messages in found.items():
            topic = by_id[key]
            if self._hub.read(topic, behind[topic], messages) and len(messages) == _PAGE:
                more.append(topic)
        return more

    async def _check_shares(self) -> None:
        for (share_id,) in await self._find_ended("shares", _CLOSED, [list(self._shares())]):
            self._closed(str(share_id))

    async def _check_walks(self) -> None:
        for user_id, walk_id in await self._find_ended("walks", _ENDED, _columns(self._walks())):
            self._ended(user_id, walk_id)

    async def _find_ended(
        self, what: str, statement: str, watched: list[list[Any]]
    ) -> Collection[Any]:
        """Return the entries of `watched` that no longer grant access.

        An entry is a share link, or a pair of a user and a journey. `watched` holds them column by
        column, and the result row by row.

        A standby is queried first. Any entries that it reports as ended are checked again on the
        primary, because a lagging standby does not know a new share link or journey yet and would
        report it as ended.
        """
        ended: Collection[Any] = []
        for ask in (self._servers.read, self._servers.write):
            if any(watched):
                READINGS.labels(what).inc()
                ended = await ask(statement, watched, _TIMEOUT, is_priority=True)
                watched = _columns(ended)
        return ended


def _columns(rows: Collection[Any]) -> list[list[Any]]:
    return [list(column) for column in zip(*rows, strict=True)]
