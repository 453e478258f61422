"""What the checks share: their result type, a database session and the local installation."""

import threading
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress

import psycopg

from common.security import signing_keys
from common.settings import Settings, environment_file
from common.system.findings import Level
from ops.deployment.local import environment
from ops.deployment.local.profile import Profile, find_profile
from ops.shared import maintenance

Verdicts = Iterator[tuple[Level, str] | tuple[Level, str, bool]]
"""The fields of each `Finding` after its subject."""
FOR_GOING_LIVE = True
TIMEOUT_S = 5
"""The timeout of each network operation and SQL statement of a check."""
_TURN = threading.Lock()
_shares_session = threading.Event()
_idle: list[psycopg.Connection] = []


@contextmanager
def connect() -> Iterator[psycopg.Connection]:
    """Connect as the owner. The checks take turns, because a small server has few connections."""
    with _TURN, ExitStack() as stack:
        connection = stack.enter_context(closing(_idle.pop() if _idle else maintenance.connect()))
        connection.execute("select set_config('statement_timeout', %s, false)", [f"{TIMEOUT_S}s"])
        yield connection
        if _shares_session.is_set():
            stack.pop_all()
            _idle.append(connection)


@contextmanager
def one_session() -> Iterator[None]:
    """Let the checks pass their session on, since a new one costs more than most of their queries.

    A check that fails closes it, so the next one connects anew.
    """
    _shares_session.set()
    try:
        yield
    finally:
        _shares_session.clear()
        with suppress(IndexError):
            _idle.pop().close()


def own_profile() -> Profile | None:
    """Return the installation that `saferoute stack` runs here, if there is one."""
    return find_profile() if "SAFEROUTE_SERVERS" in environment.read(environment_file()) else None


def key_ids(values: Settings) -> set[str]:
    """Return the ids of the signing keys that this machine can read."""
    try:
        return {key.kid for key in signing_keys.read(values.signing_keys_directory)}
    except (OSError, ValueError):
        return set()
