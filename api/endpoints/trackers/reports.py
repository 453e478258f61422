"""Pass the messages of tracker apps to SQL: positions by group commit, an SOS on its own."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import NamedTuple

import asyncpg
import orjson

from api.database.batches import BODY_LIMIT, Batches
from api.database.servers import Servers
from api.endpoints.trackers.formats import Format, Report
from api.http.trace import Trace
from api.rpc.call import Dispatcher
from api.rpc.group_commit import RECORD_POINTS
from api.rpc.publications import Publications
from api.shared.caller import Caller

_TIMEOUT = 10.0
_ROUTE = """
select user_ids::text[], are_new_formats, calls, null from core.route_reports($1, $2, $3, $4)
"""
_STORE = """
select user_ids::text[], are_new_formats, calls, publications
from core.store_reports($1, $2, $3, $4)
"""
# A repeated SOS may write nothing, and PostgreSQL does not wait for a synchronous standby when it
# commits such a transaction. Emitting a WAL message forces the wait, so that the alert is
# replicated before we acknowledge it.
_SOS = """
select alert, publications, pg_logical_emit_message(true, 'saferoute', '')
from tasks.raise_tracker_sos(
    $1, $2, $3, core.with_settings($4, json_build_object('request.headers', $5::text))
)
"""
_CONFIRM = "select tasks.confirm_tracker_sos($1, $2)"


class _Message(NamedTuple):
    digest: bytes
    format: Format | None
    is_unreadable: bool
    points: bytes


class Receipt(NamedTuple):
    """The database's result for one message."""

    user_id: str | None
    """The owner of the key; None if the key is not valid."""
    is_new_format: bool
    """Whether this is the tracker's first message in this format."""
    call: str | None
    """If the points could not be stored with the batch, the JSON arguments for a separate call of
    `record_points`.

    Otherwise None.
    """


class Reports:
    """Stores the messages of tracker apps. Every method is idempotent."""

    def __init__(
        self, servers: Servers, dispatcher: Dispatcher, publications: Publications
    ) -> None:
        self._servers = servers
        self._dispatcher = dispatcher
        self._publications = publications
        self._batches = Batches(self._store)
        self.gate = self._batches.gate

    async def record(self, digest: bytes, report: Report, trace: Trace) -> Receipt:
        """Add the report's points to the open walk of the key's owner.

        Raises RequestError or asyncpg.PostgresError.
        """
        points = orjson.dumps(report.points, option=orjson.OPT_UTC_Z)
        message = _Message(digest, report.format, report.is_unreadable, points)
        receipt = await self._batches.add(message) if len(points) <= BODY_LIMIT else None
        if receipt is None:
            [receipt] = await self._run(_ROUTE, [message])
        if receipt.call is not None:
            arguments, caller = orjson.loads(receipt.call), as_caller(receipt.user_id)
            await self._dispatcher.call_by_name(
                RECORD_POINTS, arguments, caller, trace, path="/track"
            )
        return receipt

    async def raise_sos(self, digest: bytes, report: Report, trace: Trace | None) -> str | None:
        """Raise the report's SOS. Returns the alert as JSON, or None if the key is not valid.

        Raises RequestError or asyncpg.PostgresError.
        """
        now = datetime.now(UTC)
        sent_at = report.sos_at or now
        # She may have moved on since an SOS in a list, and helpers need her present position.
        nearest = min(report.points, key=lambda at: abs(at["recorded_at"] - now), default=None)
        point = orjson.dumps(nearest).decode() if nearest else None
        # Only Traccar Client 9 queues an SOS while offline, so only its timestamp says when the SOS
        # button was pressed. The other apps send an SOS at once, with the timestamp of their last
        # known position.
        pressed_at = sent_at if report.format == "traccar_json" else None
        headers = {} if trace is None else {"traceparent": trace.traceparent}
        [row] = await self._servers.write(
            _SOS,
            [digest, sent_at, pressed_at, point, orjson.dumps(headers).decode()],
            _TIMEOUT,
            is_priority=True,
            is_repeatable=True,
        )
        if row["publications"] is not None:
            self._publications.publish_all(row["publications"])
        alert: str | None = row["alert"]
        return alert

    async def confirm_sos(self, digest: bytes, alert: str) -> None:
        """Queue a notification that tells the walker that their SOS has arrived."""
        await self._servers.write(_CONFIRM, [digest, alert], _TIMEOUT, is_repeatable=True)

    async def track_url(self, digest: bytes) -> str | None:
        """Return the URL that this tracker should send to, or None if the key is not valid."""
        url: str | None = await self._servers.find(
            "select tasks.track_url_for($1)", [digest], _TIMEOUT
        )
        return url

    async def close(self) -> None:
        """Store the messages that are still waiting for a group commit."""
        await self._batches.close()

    async def _store(self, messages: list[_Message]) -> Sequence[Receipt | None]:
        try:
            return await self._run(_STORE, messages)
        except asyncpg.PostgresError:
            # The error may concern only one message. Return None for all of them, so that `record`
            # then retries each message on its own.
            return [None] * len(messages)

    async def _run(self, statement: str, messages: list[_Message]) -> list[Receipt]:
        digests, formats, are_unreadable, points = zip(*messages, strict=True)
        arguments = digests, formats, are_unreadable, f"[{b','.join(points).decode()}]"
        [[*columns, publications]] = await self._servers.write(
            statement, arguments, _TIMEOUT, is_repeatable=True, is_upload=True
        )
        if publications is not None:
            self._publications.publish_all(publications)
        return list(map(Receipt, *columns, strict=False))


def as_caller(user_id: str | None) -> Caller:
    """Return a `Caller` for the owner of a tracker key.

    It is used to apply that user's rate limits and to call `record_points` as that user.
    """
    claims = f'{{"role":"authenticated","sub":"{user_id}"}}'
    return Caller("authenticated", claims, True, float("inf"), user_id)
