"""The settings that count the processes, and divide the database connections among them."""

from pydantic import BaseModel, Field

LANE_POOL = 4
"""The pool of the lane for alarms. It is not a part of SAFEROUTE_DATABASE_CONNECTIONS."""
_MOST_POOLED = 16
"""The most connections from one process to PgBouncer. It equals the default pool size."""


class ProcessSettings(BaseModel):
    """The numbers of processes and of their connections."""

    processes: str = Field(
        default="",
        description="Overrules how many processes one server runs, as in "
        "`api=4,live=2,alarm_workers=2,default_workers=1`. Kinds that are left out follow its "
        "cores and memory.",
    )
    database_connections: int = Field(
        default=35,
        description="Connections to each PostgreSQL server that all API processes share: less "
        "than its `max_connections`.",
    )
    pooler_port: int | None = Field(
        default=None,
        ge=1,
        le=65535,
        description="Port of PgBouncer (1.21 or newer) on each database host, if you use it.",
    )
    api_processes: int = Field(
        default=2,
        ge=1,
        description="How many API processes and live gateways, on all machines, share the "
        "connections. Count those that overlap during an update. One more does not become "
        "ready.",
    )

    @property
    def places(self) -> list[int]:
        """The numbers of the advisory locks, one of which a process must hold to use a server.

        The highest comes first. After `api_processes` was raised, that leaves the low ones to the
        processes which still run with the old value.
        """
        return list(range(self.api_processes, 0, -1))

    @property
    def connections_per_process(self) -> int:
        """The size of one API process's connection pool for each PostgreSQL server or PgBouncer.

        Each process opens one more connection to monitor the server, which is not counted here.
        """
        if self.pooler_port is not None:
            return min(self.pooled_connections, _MOST_POOLED)
        return (self.database_connections - 1) // self.api_processes - 1

    @property
    def pooled_connections(self) -> int:
        """The number of connections that PgBouncer may open to a server.

        This is `database_connections`, less one monitoring connection per API process and one
        spare.
        """
        return self.database_connections - 1 - self.api_processes

    @property
    def lack_of_connections(self) -> str | None:
        """The message for the operator if a process would get too few connections, or else None."""
        if self.connections_per_process >= 2:
            return None
        # Each process needs a monitoring connection, and a pool of two, which a pooler shares.
        processes = self.api_processes
        least = 3 * processes + 1 if self.pooler_port is None else processes + 3
        return (
            f"{self.database_connections} connections for {processes} processes "
            f"(SAFEROUTE_API_PROCESSES) are too few: set SAFEROUTE_DATABASE_CONNECTIONS to {least} "
            "or more"
        )
