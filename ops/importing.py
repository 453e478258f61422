"""The database session for imports.

An import blocks other imports until its transaction ends. The session therefore uses short
keepalives and connection checks, so that the server ends it quickly, even during a statement, if
the command is killed or its host disconnects.
"""

import signal
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager

import psycopg

from ops.errors import OperatorError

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
                f"({error.diag.message_primary})"
            ) from error


@contextmanager
def meanwhile(conninfo: str, work: Callable[[psycopg.Connection], None]) -> Iterator[Future[None]]:
    """Run `work` in a second session while the block runs, and wait for it afterwards.

    The yielded future holds any error of `work`. If the block raises, the second session's running
    statement is cancelled.
    """
    with importing(conninfo) as connection, ThreadPoolExecutor(1) as pool:
        try:
            yield pool.submit(work, connection)
        except BaseException:
            connection.cancel_safe()
            raise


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
