"""Read whether the database servers accept connections, for the verdict on health.

The primary cannot tell. A server whose postmaster is frozen still streams WAL, and still answers on
the connections that it has.
"""

import socket
from concurrent.futures import ThreadPoolExecutor
from itertools import compress

from common.settings import Settings
from common.system.findings import Finding, Level

PROBE = "database servers"
_TIMEOUT_S = 3
_ATTEMPTS = 2
"""One lost packet must not wake the operator."""
_REVIVE = "Run `saferoute stack up --no-restart`, or restart that PostgreSQL where it runs."


def read(values: Settings) -> list[Finding]:
    """Name each server that leaves new connections waiting."""
    levels: dict[tuple[str, int], Level] = dict.fromkeys(values.hosts, "problem")
    analysts = values.analyst_host
    # In a cluster, the analysts' address is the public one, which these hosts need not reach.
    if "analyst_address" in values.model_fields_set and analysts[0] in dict(values.hosts):
        levels.setdefault(analysts, "warning")
    with ThreadPoolExecutor() as pool:
        silent = list(compress(levels, pool.map(_hangs, levels)))
    text = "The server at {}:{} accepts no connection: it is frozen, overloaded or cut off. {}"
    return [Finding("replicas", levels[each], text.format(*each, _REVIVE)) for each in silent]


def _hangs(address: tuple[str, int]) -> bool:
    """Open a connection, send nothing, and wait for the server to close it.

    That costs less than a login, and PostgreSQL does not log it as an error.
    """
    for _ in range(_ATTEMPTS):
        try:
            with socket.create_connection(address, _TIMEOUT_S) as connection:
                connection.shutdown(socket.SHUT_WR)
                connection.recv(1)
        except TimeoutError:
            continue
        except OSError, UnicodeError:
            pass  # The primary knows which replicas are down, and which of them on purpose.
        return False
    return True
