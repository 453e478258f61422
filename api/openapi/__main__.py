"""`python -m api.openapi`: write openapi.json and endpoints.md, without running the API."""

import argparse
import asyncio
from importlib.metadata import version
from pathlib import Path

import asyncpg
import orjson

from api.catalogue.cache import SCHEMA
from api.database import logins
from api.database.monitor import CONNECT_TIMEOUT
from api.openapi import reference
from api.openapi.document import document
from api.schemas.functions import QUERY, described
from common.settings import settings
from common.system.paths import REPOSITORY

FILE = REPOSITORY / "docs" / "reference" / "openapi.json"
ENDPOINTS = FILE.with_name("endpoints.md")


def text(answer: str, role: str) -> str:
    """Return the OpenAPI document as indented JSON, given the result of `QUERY`."""
    found = document(described(answer), role=role, version=version("safe-route"))
    return orjson.dumps(found, option=orjson.OPT_INDENT_2).decode() + "\n"


async def texts(
    connection: asyncpg.Connection, file: Path = FILE, role: str = "authenticated"
) -> dict[Path, str]:
    """Return the text of `file`, and that of the list of endpoints if `file` is the manual's."""
    found = {file: text(await connection.fetchval(QUERY, SCHEMA, role), role)}
    if file == FILE:
        found[ENDPOINTS] = await reference.page(connection)
    return found


async def _write(file: Path, role: str) -> None:
    known = settings()
    connection = await asyncpg.connect(
        **logins.direct(known, known.hosts[0]), timeout=CONNECT_TIMEOUT
    )
    try:
        found = await texts(connection, file, role)
    finally:
        await connection.close()
    for path, content in found.items():
        path.write_text(content)
        print(path)


def main() -> None:
    """Query the configured database and write the files. With another `file`, write only that."""
    parser = argparse.ArgumentParser(prog="python -m api.openapi", description=__doc__)
    parser.add_argument("file", type=Path, nargs="?", default=FILE, help=f"default: {FILE}")
    parser.add_argument(
        "--role", default="authenticated", help="the role to describe: authenticated or web_anon"
    )
    chosen = parser.parse_args()
    asyncio.run(_write(chosen.file, chosen.role))


if __name__ == "__main__":
    main()
