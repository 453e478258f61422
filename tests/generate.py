"""Rewrite the generated files that describe the database. `make generate` runs this.

The files are made from a new installation of `sql/` on a temporary server, so they do not depend on
a running profile or on what an operator has changed there.
"""

import asyncio
import secrets
import tempfile
from pathlib import Path

import asyncpg
import psycopg
from typer.main import get_command

from api.openapi import __main__ as openapi
from ops.cli.reference.command import pages
from ops.command import app
from ops.database.schema import sources
from ops.servers.postgres import Server
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS, Primary

DATABASE = "saferoute"


async def _openapi_texts(primary: Primary) -> dict[Path, str]:
    connection = await asyncpg.connect(
        host=primary.host,
        port=primary.port,
        user=primary.user,
        password=primary.password,
        database=DATABASE,
    )
    try:
        return await openapi.texts(connection)
    finally:
        await connection.close()


def _texts(primary: Primary) -> dict[Path, str]:
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
        connection.execute(f"create database {DATABASE}")
    sources.install(primary.conninfo(DATABASE))
    with psycopg.connect(primary.conninfo(DATABASE)) as connection:
        return dict(pages(connection, get_command(app))) | asyncio.run(_openapi_texts(primary))


def main() -> None:
    """Write each file that has changed, and print its path."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)  # The user postgres must be able to enter it.
        server = Server(Path(folder, "servers", "primary"), free_port())
        primary = Primary(server, secrets.token_urlsafe(16))
        server.create_primary(primary.password, OPTIONS)
        server.start()
        try:
            texts = _texts(primary)
        finally:
            server.stop("immediate")
    for path, text in texts.items():
        if not path.exists() or path.read_text() != text:
            path.write_text(text)
            print(path)


if __name__ == "__main__":
    main()
