"""How many processes of each kind a machine runs, and how they share PostgreSQL's connections."""

import math
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace

from common.settings.processes import LANE_POOL
from ops.shared.errors import OperatorError

MOST = 32
"""The most processes of one kind on a machine."""
LEAST_POOL = 4
"""With fewer connections, two slow searches would hold up a process's other calls."""
_WORKER_POOL, _BULK_POOL = 7, 11
_OTHER_CONNECTIONS = 43
"""The connections of the owner and the operators (30), and of other roles (13)."""


@dataclass(frozen=True)
class Counts:
    """The processes that can be multiplied. A machine also has one lane and one route engine."""

    api: int = 1
    live: int = 1
    alarm_workers: int = 1
    default_workers: int = 1

    def __str__(self) -> str:
        """Return the counts as SAFEROUTE_PROCESSES takes them."""
        return ",".join(f"{kind}={count}" for kind, count in asdict(self).items())

    @property
    def sharing(self) -> int:
        """The number of processes that share SAFEROUTE_DATABASE_CONNECTIONS."""
        return self.api + self.live

    def at_least(self, least: Counts) -> Counts:
        """Return the larger count of each kind."""
        return Counts(**{kind: max(n, getattr(least, kind)) for kind, n in asdict(self).items()})

    def overruled(self, given: Mapping[str, int]) -> Counts:
        """Return these counts with the operator's in their place, or raise ValueError."""
        for kind, count in given.items():
            if kind not in asdict(self):
                raise ValueError(f"{kind} is no kind of process. Use {', '.join(asdict(self))}.")
            if not 1 <= count <= MOST:
                raise ValueError(f"{kind} is {count}, but must be from 1 to {MOST}.")
        return replace(self, **given)

    def with_setting(self, text: str) -> Counts:
        """Apply a value of SAFEROUTE_PROCESSES, or raise OperatorError."""
        pair = re.compile(r"(\w+) *= *([0-9]{1,9})\b")
        given = {kind: int(count) for kind, count in pair.findall(text.lower())}
        if pair.sub("", text).strip(", ") or len(given) != text.count("="):
            raise OperatorError(
                f"SAFEROUTE_PROCESSES is {text!r}. Name each kind once, as in api=4,live=2."
            )
        try:
            return self.overruled(given)
        except ValueError as error:
            raise OperatorError(f"SAFEROUTE_PROCESSES: {error}") from error


def fitting(cores: int, memory_mb: int, *, has_database: bool) -> Counts:
    """Return the default counts of a machine. A process uses at most one core.

    PostgreSQL needs about half of a busy server's CPU, and most of its memory. Only 16 cores count,
    because the processes of more would not fit PostgreSQL's default connections.
    """
    usable = min(cores, 16, round(memory_mb / (1024 if has_database else 512)))
    api, live = (usable // 2, usable // 4) if has_database else (usable * 3 // 4, usable * 3 // 8)
    return Counts(api, live, 1 + (usable >= 8), 1 + (usable >= 16)).at_least(Counts())


@dataclass(frozen=True)
class Budget:
    """The connections that all machines together may open to one PostgreSQL server."""

    machines: Sequence[Counts]
    schedulers: int
    """The number of machines that also run beat and the bulk worker."""
    max_connections: int
    spare: int = 0
    """Room for this many more API processes or live gateways."""

    @property
    def processes(self) -> int:
        """The value of SAFEROUTE_API_PROCESSES."""
        return sum(each.sharing for each in self.machines) + self.spare

    @property
    def workers(self) -> int:
        """The connections of all workers if their pools are full."""
        count = sum(each.alarm_workers + each.default_workers for each in self.machines)
        return count * _WORKER_POOL + self.schedulers * (_WORKER_POOL + _BULK_POOL)

    @property
    def worker_limit(self) -> int:
        """The connection limit of the role `worker`, as far as the server has room."""
        return self.workers - max(0, self.needed() - self.max_connections)

    def needed(self, pool: int = LEAST_POOL) -> int:
        """Return the `max_connections` that gives each process a pool of this size."""
        lanes = len(self.machines) * (LANE_POOL + 1)
        return self._shared(pool) + lanes + self.workers + _OTHER_CONNECTIONS

    @property
    def advised(self) -> int:
        """A round `max_connections` with some room to grow, since raising it needs a restart."""
        return math.ceil(self.needed(2 * LEAST_POOL) / 100) * 100

    def pool(self, wanted: int) -> int:
        """Return the size of each process's pool: `wanted`, or less if there is no room."""
        room = max(0, self.max_connections - self.needed())
        return min(wanted, LEAST_POOL + room // self.processes)

    def connections(self, wanted_pool: int) -> int:
        """Return the value of SAFEROUTE_DATABASE_CONNECTIONS."""
        return self._shared(self.pool(wanted_pool))

    def check(self, place: str) -> None:
        """Raise OperatorError if PostgreSQL cannot carry the processes.

        `place` says where the operator sets `max_connections`.
        """
        if self.needed() > self.max_connections:
            raise OperatorError(
                f"These processes need at least {self.needed()} connections, but PostgreSQL allows "
                f"{self.max_connections}. Run fewer, or set `max_connections = {self.advised}` "
                f"{place}. See docs/how-to/scale-out.md."
            )

    def _shared(self, pool: int) -> int:
        # Each process also has a connection that monitors the server.
        return (pool + 1) * self.processes + 1
