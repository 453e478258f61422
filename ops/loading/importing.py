"""The database session for imports.

An import blocks other imports until its transaction ends. The session therefore uses short
keepalives and connection checks, so that the server ends it quickly, even during a statement, if
the command is killed or its host disconnects.
"""

import signal
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager

import psycopg

from ops.shared import priority
from ops.shared.errors import OperatorError

_DETECT_DISCONNECT = """
set client_connection_check_interval = '1s';
set tcp_keepalives_idle = 5;
set tcp_keepalives_interval = 2;
set tcp_keepalives_count = 3;
set tcp_user_timeout = '10s'
"""


@contextmanager
def importing(conninfo: str) -> Iterator[psycopg.Connection]:
    """Yield an autocommit connection for an import. `conninfo` must log in as the database owner.

    If the server's disk fills up meanwhile, raise OperatorError.
    """
    with (
        _sigterm_as_ctrl_c(),
        priority.killed_first(),
        psycopg.connect(
            conninfo, autocommit=True, application_name="saferoute import"
        ) as connection,
    ):
        connection.execute(_DETECT_DISCONNECT)
        try:
            yield connection
        except psycopg.errors.DiskFull as error:
            raise OperatorError(
                "the disk of the database server is full, and nothing was loaded "
                f"({error.diag.message_primary}): free some space, then import again"
            ) from error


def in_background(conninfo: str, work: Callable[[psycopg.Connection], None]) -> Future[None]:
    """Start `work` in a second session. The returned future holds any error, also of connecting.

    The command does not wait for `work` when it exits, and the server then ends the session.
    """
    future: Future[None] = Future()

    def run() -> None:
        try:
            with importing(conninfo) as connection:
                work(connection)
        except Exception as error:
            future.set_exception(error)
        else:
            future.set_result(None)

    # A ThreadPoolExecutor would delay the exit after Ctrl-C until the statement has ended.
    threading.Thread(target=run, daemon=True).start()
    return future


@contextmanager
def _sigterm_as_ctrl_c() -> Iterator[None]:
    """Treat SIGTERM like Ctrl-C, so that it cancels the running statement and rolls back.

    This does nothing outside the main thread, where Python cannot set signal handlers.
    """
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)
