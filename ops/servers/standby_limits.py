"""The limits that a standby must have at least as high as the WAL that it replays.

With a lower one it refuses to start, or stops replaying. So a standby keeps a limit that the
operator has lowered, until the primary has restarted with it and the standby has replayed that.
"""

import re

from ops.servers.postgres import Server

_LABELS = {
    "max_connections": "max_connections",
    "max_locks_per_xact": "max_locks_per_transaction",
    "max_prepared_xacts": "max_prepared_transactions",
    "max_wal_senders": "max_wal_senders",
    "max_worker_processes": "max_worker_processes",
}
"""Maps the labels of pg_controldata to the names of the settings."""


def recorded(server: Server) -> dict[str, int]:
    """Return the primary's limits, as far as this server has written or replayed them."""
    printed = server.inspect("pg_controldata", failure=f"Cannot read the state of {server.data}")
    found = dict(re.findall(r"(?m)^(\w+) setting: +(\d+)$", printed))
    return {name: int(found[label]) for label, name in _LABELS.items()}


def hold(standby: Server, primary: Server) -> None:
    """Raise a newly configured standby's limits to those that the primary had, has or will have."""
    replayed, running = recorded(standby), recorded(primary)
    needed = {
        name: max(replayed[name], running[name], _configured(primary, name)) for name in running
    }
    standby.override(
        {name: str(limit) for name, limit in needed.items() if limit > _configured(standby, name)}
    )


def _configured(server: Server, name: str) -> int:
    return int(server.inspect("postgres", "-C", name, failure=f"Cannot read the setting {name}"))
