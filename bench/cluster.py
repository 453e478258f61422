"""A temporary PostgreSQL server for benchmarks, with the settings of the product's primary."""

import secrets
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from psycopg.conninfo import make_conninfo

from ops.servers.nodes import OPTIONS
from ops.servers.postgres import Server
from tests.support.ports import free_port

try:
    from ops.schema import sources  # before 1.0
except ImportError:
    from ops.database.schema import sources


@dataclass(frozen=True)
class BenchServer:
    """A running server with the schema installed in database `saferoute`."""

    server: Server
    password: str

    @property
    def port(self) -> int:
        """The port on 127.0.0.1."""
        return self.server.port

    def conninfo(self, user: str = "postgres", dbname: str = "saferoute") -> str:
        """Return a libpq connection string. All login roles have the same password."""
        return make_conninfo(
            host="127.0.0.1", port=self.port, user=user, password=self.password, dbname=dbname
        )


@contextmanager
def bench_server(options: Mapping[str, str] | None = None) -> Iterator[BenchServer]:
    """Start a primary with the schema installed, and remove it afterwards.

    `options` override the product's settings, so a benchmark's README must name them.
    """
    directory = Path(tempfile.mkdtemp(prefix="saferoute-bench-"))
    directory.chmod(0o755)
    bench = BenchServer(
        Server(directory / "servers" / "primary", free_port()), secrets.token_urlsafe(16)
    )
    try:
        bench.server.create_primary(bench.password, {**OPTIONS, **(options or {})})
        bench.server.start()
        try:
            sources.create_database(bench.conninfo(dbname="postgres"), "saferoute")
            sources.install(bench.conninfo())
            roles = ("saferoute_owner", "authenticator")
            sources.set_passwords(bench.conninfo(), dict.fromkeys(roles, bench.password))
            yield bench
        finally:
            bench.server.stop()
    finally:
        shutil.rmtree(directory)
