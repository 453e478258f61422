"""A dedicated primary that archives its WAL, for the tests of backups."""

import hashlib
import secrets
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import psycopg
import pytest
from psycopg import sql

from common.settings import settings
from ops.database.backups import archiving, recovery
from ops.database.backups.pgbackrest import Repository
from ops.servers.postgres import Server
from ops.servers.sizing import Machine
from tests.support.postgres import OPTIONS, TEMPLATE, installed_server


@dataclass
class Archived:
    """A primary that archives its WAL, and the repository it archives to."""

    server: Server
    repository: Repository
    conninfo: str

    def execute(self, statement: str) -> None:
        with psycopg.connect(self.conninfo, autocommit=True) as connection:
            connection.execute(statement)

    def moment(self) -> datetime:
        with psycopg.connect(self.conninfo) as connection:
            return connection.execute("select clock_timestamp()").fetchone()[0]

    def contents(self) -> dict[str, str]:
        """Return a digest of the rows of every table."""
        with psycopg.connect(self.conninfo) as connection:
            tables = connection.execute(
                "select schemaname, tablename from pg_tables"
                " where schemaname not in ('pg_catalog', 'information_schema')"
            ).fetchall()
            return {
                ".".join(name): hashlib.sha256(
                    b"".join(
                        sorted(
                            row[0]
                            for row in connection.execute(
                                sql.SQL("select convert_to(t::text, 'UTF8') from {} as t").format(
                                    sql.Identifier(*name)
                                )
                            )
                        )
                    )
                ).hexdigest()
                for name in tables
            }

    def go_back(self, moment: datetime) -> recovery.Way:
        way = recovery.find_way(self.repository, moment)
        recovery.archive_everything(self.conninfo)
        self.server.stop()
        self.server.data.rename(self.server.data.with_name(f"before-{secrets.token_hex(4)}"))
        recovery.fetch(self.repository, self.server, way)
        self.server.log.write_text("")
        self.server.start()
        recovery.wait_until_recovered(self.server, way, self.server.log.read_text, lambda: True)
        self.server.stop()
        recovery.finish(self.server, None)
        self.server.start()
        return way


def archiving_primary(folder: Path) -> Iterator[Archived]:
    """Start the server, and point the settings at it. This is the body of a fixture."""
    primary, _ = installed_server(folder / "primary")
    server, password = primary.server, primary.password
    config = archiving.configuration(folder)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SAFEROUTE_BACKUP_PASSPHRASE", secrets.token_urlsafe(32))
        patch.setenv("SAFEROUTE_ADMIN_PASSWORD", password)
        patch.setenv("SAFEROUTE_DATABASE_HOSTS", f"127.0.0.1:{server.port}")
        patch.setenv("SAFEROUTE_DATABASE", TEMPLATE)
        # Limit the queue of unarchived WAL to two segments, so that a third makes it overflow. All
        # three are then dropped without being archived.
        patch.setattr(Machine, "retained_wal_mb", 40)
        settings.cache_clear()
        server.configure({**OPTIONS, **archiving.options(config)})
        archiving.configure(folder, server)
        server.start()
        repository = Repository(config, {"PGHOST": "127.0.0.1", "PGPASSWORD": password})
        found = Archived(server, repository, settings().admin_conninfo)
        repository.prepare()
        repository.prepare()
        yield found
        server.stop("immediate")
    settings.cache_clear()
