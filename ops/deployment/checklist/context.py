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
from ops.shared import upkeep

Verdicts = Iterator[tuple[Level, str] | tuple[Level, str, bool]]
"""The fields of each `Finding` after its subject."""
FOR_GOING_LIVE = True
TIMEOUT_S = 5
"""The timeout of each network operation and SQL statement of a check."""
_SESSION = threading.Lock()


@contextmanager
def connect() -> Iterator[psycopg.Connection]:
    """Connect as the owner. The checks take turns, because a small server has few connections."""
    with _SESSION, upkeep.connect() as connection:
        connection.execute("select set_config('statement_timeout', %s, false)", [f"{TIMEOUT_S}s"])
        yield connection


def own_profile() -> Profile | None:
    """Return the installation that `saferoute stack` runs here, if there is one."""
    return find_profile() if "SAFEROUTE_SERVERS" in environment.read(environment_file()) else None


def key_ids(values: Settings) -> set[str]:
    """Return the ids of the signing keys that this machine can read."""
    try:
        return {key.kid for key in signing_keys.read(values.signing_keys_directory)}
    except (OSError, ValueError):
        return set()
