"""What the checks share: their result type, a database session and the local installation."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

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


class _Session:
    """The owner's database session. The checks take turns, as a small server has few of them."""

    def __init__(self) -> None:
        self._turn = threading.Lock()
        self._is_shared = False
        self._idle: psycopg.Connection | None = None

    @contextmanager
    def use(self) -> Iterator[psycopg.Connection]:
        """Wait for the session. If the block fails, close it, so that the next check reconnects."""
        with self._turn:
            connection, self._idle = self._idle or maintenance.connect_urgently(), None
            try:
                connection.execute(f"set statement_timeout = '{TIMEOUT_S}s'")
                yield connection
                if self._is_shared:
                    self._idle = connection
            finally:
                if self._idle is not connection:
                    connection.close()

    @contextmanager
    def shared(self) -> Iterator[None]:
        """Keep the session open between checks, since connecting costs more than their queries."""
        self._is_shared = True
        try:
            yield
        finally:
            # This does not wait for its turn, because a check that hangs would never give it up.
            self._is_shared = False
            connection, self._idle = self._idle, None
            if connection:
                connection.close()


_SESSION = _Session()
connect = _SESSION.use
one_session = _SESSION.shared


def own_profile() -> Profile | None:
    """Return the installation that `saferoute stack` runs here, if there is one."""
    return find_profile() if "SAFEROUTE_SERVERS" in environment.read(environment_file()) else None


def key_ids(values: Settings) -> set[str]:
    """Return the ids of the signing keys that this machine can read."""
    try:
        return {key.kid for key in signing_keys.read(values.signing_keys_directory)}
    except OSError, ValueError:
        return set()
