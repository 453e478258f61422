"""Read whether the database servers and the gateway accept connections, for the verdict on health.

The primary cannot tell. A server whose postmaster is frozen still streams WAL, and still answers on
the connections that it has. nginx sends no heartbeat.
"""

import socket
from concurrent.futures import ThreadPoolExecutor
from itertools import compress

from common.settings import Settings
from common.system.findings import Finding, Level

PROBE = "listeners"
_TIMEOUT_S = 3
_ATTEMPTS = 2
"""One lost packet must not wake the operator."""
_RUN = "Run `saferoute stack up --no-restart`"


def read(values: Settings) -> list[Finding]:
    """Name each server that leaves new connections waiting."""
    concerns = {address: _of_database(address, "problem") for address in values.hosts}
    analysts = values.analyst_host
    # In a cluster, the analysts' address is the public one, which these hosts need not reach.
    if "analyst_address" in values.model_fields_set and analysts[0] in dict(values.hosts):
        concerns.setdefault(analysts, _of_database(analysts, "warning"))
    # A cluster's gateways are other machines, which hand their address over if nginx fails.
    if "gateway_port" in values.model_fields_set:
        text = f"The gateway (nginx) is frozen, so no call gets through, not even an SOS. {_RUN}."
        concerns["127.0.0.1", values.gateway_port] = Finding("programs", "problem", text)
    with ThreadPoolExecutor() as pool:
        return list(compress(concerns.values(), pool.map(_hangs, concerns)))


def _of_database(address: tuple[str, int], level: Level) -> Finding:
    text = "The server at {}:{} accepts no connection: it is frozen, overloaded or cut off."
    remedy = f"{_RUN}, or restart that PostgreSQL where it runs."
    return Finding("replicas", level, f"{text.format(*address)} {remedy}")


def _hangs(address: tuple[str, int]) -> bool:
    """Open a connection, send nothing, and wait for the server to close it.

    That costs less than a login, and neither PostgreSQL nor nginx logs it as an error.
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
