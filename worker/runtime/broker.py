"""The task broker in PostgreSQL: kombu's `pgmq` transport, changed to follow the primary.

kombu rebuilds the connection string from host, port, user and password, and drops the other
options. After a failover it would then connect to a standby, which cannot hand out messages.
"""

from contextlib import suppress
from datetime import UTC, datetime, timedelta
from threading import Timer
from typing import Any

import psycopg
from kombu.transport import pgmq
from pgmq import Message, PGMQueue
from psycopg import sql
from psycopg_pool import ConnectionPool

from common.settings import sessions
from worker.runtime.schedule import CALL, LIFETIME, TIMED

_CONNECTIONS = 3
"""The pool size. One connection is busy polling for tasks, for up to a second per query. The other
two delete finished tasks.
"""
_CONNECT_TIMEOUT_S = 5
"""Connection timeout. When it expires, the consumer restarts and retries indefinitely."""
_OVERRUN_S = 2
"""How much longer than asked a wait for tasks may last before it is cancelled."""
_TAKE = """
with lone_call as (
    select count(*) = 1 as is_leaving from pgmq.{table}
    where message #> '{{properties,priority}}' = '{call}'
        and (vt <= now() or last_read_at between now() - interval '1 second' and now())
),
chosen as (
    select msg_id from pgmq.{table}
    where vt <= clock_timestamp() and message #> '{{properties,priority}}'
        <= (select case when is_leaving then '{timed}'::jsonb else '9' end from lone_call)
    order by message #> '{{properties,priority}}', msg_id
    limit %(most)s
    for update skip locked
),
taken as (
    update pgmq.{table} as q
    set last_read_at = clock_timestamp(), vt = clock_timestamp() + %(hidden_for)s,
        read_ct = read_ct + 1
    where msg_id = any(array(select msg_id from chosen))
    returning msg_id, read_ct, enqueued_at, last_read_at, vt, message, headers
)
select * from taken order by message #> '{{properties,priority}}', msg_id
"""
"""Takes tasks by priority, which pgmq.read cannot.

While a call for help is being sent, the usual tasks wait for up to a second, or the other threads
would reach the provider first. They do not wait for several calls, which could then starve them.
"""


def _cancel(connection: psycopg.Connection[Any]) -> None:
    with suppress(psycopg.Error):  # If the server is gone, the wait fails by itself.
        connection.cancel_safe(timeout=_OVERRUN_S)


def _expire_by_own_clock(task: Message, hidden_for: timedelta) -> None:
    """Restate a scheduled task's expiry in this host's time, from its age in the database.

    Celery compares the scheduler's clock with the worker's. If the scheduler's host were behind,
    every sweep would be discarded.
    """
    headers = task.message.get("headers", {})
    if LIFETIME in headers:
        age = task.vt - hidden_for - task.enqueued_at
        expires = datetime.now(UTC) + timedelta(seconds=headers[LIFETIME]) - age
        headers["expires"] = expires.isoformat()


class _Queues(PGMQueue):  # type: ignore[no-untyped-call]
    """The pgmq client, which waits cheaply, and needs one round trip instead of three to read or
    delete a task.
    """

    def read_with_poll(
        self,
        queue: str,
        vt: int | None = None,
        qty: int = 1,
        max_poll_seconds: int = 5,
        poll_interval_ms: int = 100,
        *_: Any,
        **__: Any,
    ) -> list[Message]:
        """Wait for tasks, and then take the `qty` most urgent ones for `vt` seconds.

        These are two statements, because the wait outlives a killed worker by up to a second, and
        must not hide a new task from the other workers.
        """
        assert self.pool is not None
        times = timedelta(seconds=max_poll_seconds), timedelta(milliseconds=poll_interval_ms)
        hidden_for = timedelta(seconds=vt or self.vt)
        with self.pool.connection() as connection:
            # pg_sleep and statement_timeout go by the database's time of day. If that is set back,
            # only a cancellation from outside ends the wait.
            deadline = Timer(max_poll_seconds + _OVERRUN_S, _cancel, [connection])
            deadline.start()
            try:
                with suppress(psycopg.errors.QueryCanceled):
                    connection.execute("select tasks.wait_for_task(%s, %s, %s)", [queue, *times])
            finally:
                deadline.cancel()
                deadline.join()  # A cancellation that is under way must not hit the next statement.
            take = sql.SQL(_TAKE).format(table=sql.Identifier(f"q_{queue}"), call=CALL, timed=TIMED)
            rows = connection.execute(take, {"most": qty, "hidden_for": hidden_for})
            found = [Message(*row) for row in rows]
        for task in found:
            _expire_by_own_clock(task, hidden_for)
        return found

    def delete(self, queue: str, msg_id: int, conn: Any = None) -> bool:
        assert self.pool is not None
        with self.pool.connection() as connection:
            return super().delete(queue, msg_id, conn=conn or connection)

    def close(self) -> None:
        """Close the pool too. The pgmq client does not close a pool that was passed to it."""
        if self.pool is not None:
            self.pool.close()
        super().close()


class Transport(pgmq.Transport):
    """kombu's pgmq transport with our own connection pool."""

    # Treat a read-only error as a lost connection, so that we reconnect. It means that our server
    # was the primary and has come back as a standby.
    connection_errors = (
        *pgmq.Transport.connection_errors,
        psycopg.errors.ReadOnlySqlTransaction,
    )

    def _create_pgmq_client(self) -> PGMQueue:
        # This hook is private, but kombu's options can pass neither a pool nor a client's class.
        options = self.client.transport_options
        pool = ConnectionPool(
            options["conninfo"],
            min_size=1,
            max_size=_CONNECTIONS,
            timeout=_CONNECT_TIMEOUT_S,
            reconnect_timeout=_CONNECT_TIMEOUT_S,
            open=True,
            name="queues",
            kwargs={
                "autocommit": True,
                # Turn off synchronous commit. A failover may then lose the record that a task was
                # read or deleted, but running a task twice is harmless.
                "options": sessions.options(synchronous_commit="off"),
                "application_name": "saferoute queues",
            },
        )
        return _Queues(
            conn_string=options["conninfo"],
            vt=options["visibility_timeout"],
            init_extension=False,
            pool=pool,
        )

    def verify_connection(self, connection: Any) -> bool:
        """Skip kombu's query before each read or send, which itself fails if the server is gone."""
        return True
