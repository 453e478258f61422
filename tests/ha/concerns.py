"""Note which concerns an operator would have seen during a fault."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg

NO_VERDICT = "no verdict"
_POLL_S = 5
"""As often as /operate asks."""
_CONCERNS = "select concern || ' ' || state from ops.concerns() where state in ('red', 'yellow')"


def _poll(conninfo: str) -> set[str]:
    try:
        with psycopg.connect(conninfo, autocommit=True, tcp_user_timeout=5000) as db:
            return {concern for (concern,) in db.execute(_CONCERNS)}
    except psycopg.Error:
        return {NO_VERDICT}


@contextmanager
def new_concerns(conninfo: str) -> Iterator[set[str]]:
    """Yield a set that collects the concerns which begin during the block."""
    before, seen, has_ended = _poll(conninfo), set[str](), threading.Event()

    def watch() -> None:
        while not has_ended.wait(_POLL_S):
            seen.update(_poll(conninfo) - before)

    # A look may hang on a frozen primary, so nothing waits for this thread.
    threading.Thread(target=watch, daemon=True).start()
    try:
        yield seen
    finally:
        has_ended.set()
