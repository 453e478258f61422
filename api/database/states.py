"""The states of a PostgreSQL server, and the errors that say why it cannot be used."""

from dataclasses import dataclass
from typing import Literal, get_args

State = Literal["primary", "standby", "gone", "full"]
"""The state of a server. `gone` means that it is unreachable. `full` means that it responds, but
that it already serves the maximum number of API processes (see `api.database.monitor`).
"""
STATES: tuple[State, ...] = get_args(State)


class ServerUnavailableError(Exception):
    """The server cannot be used now. The statement may or may not have been committed."""


class NotOnStandbysError(ServerUnavailableError):
    """The write committed without waiting for the standbys, so a failover may undo it."""


class ReadCancelledError(Exception):
    """A standby cancelled the statement because it conflicted with WAL replay."""


@dataclass(frozen=True, slots=True)
class Report:
    """A server's state, as shown to operators."""

    server: str
    state: State
    position: str | None
    lag_s: float
    """Seconds behind the primary."""
    reads: bool
    """Whether reads are sent to this server as a standby. False for the primary and for a standby
    that lags too much.
    """
    place: int | None
    """The number of this process's advisory lock, which is negative in a lane, or None."""
    size: int
    """The size of this process's pool, without the monitoring connection."""
    open: int
    busy: int
    waiting: int
    """Calls that wait for a connection."""
