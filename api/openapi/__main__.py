"""`python -m api.openapi`: write the OpenAPI document to a file, without running the API."""

import argparse
import asyncio
from importlib.metadata import version
from pathlib import Path

import asyncpg
import orjson

from api.catalogue.cache import SCHEMA
from api.database import logins
from api.database.monitor import CONNECT_TIMEOUT
from api.openapi.document import document
from api.schemas.functions import QUERY, described
from common.settings import settings
from common.system.paths import REPOSITORY

FILE = REPOSITORY / "docs" / "reference" / "openapi.json"


def text(answer: str, role: str) -> str:
    """Return the OpenAPI document as indented JSON, given the result of `QUERY`."""
    found = document(described(answer), role=role, version=version("safe-route"))
    return orjson.dumps(found, option=orjson.OPT_INDENT_2).decode() + "\n"


async def _query_catalogue(role: str) -> str:
    known = settings()
    connection = await asyncpg.connect(
        **logins.direct(known, known.hosts[0]), timeout=CONNECT_TIMEOUT
    )
    try:
        answer: str = await connection.fetchval(QUERY, SCHEMA, role)
        return answer
    finally:
        await connection.close()


def main() -> None:
    """Query the configured database and write the file."""
    parser = argparse.ArgumentParser(prog="python -m api.openapi", description=__doc__)
    parser.add_argument("file", type=Path, nargs="?", default=FILE, help=f"default: {FILE}")
    parser.add_argument(
        "--role", default="authenticated", help="the role to describe: authenticated or web_anon"
    )
    chosen = parser.parse_args()
    chosen.file.write_text(text(asyncio.run(_query_catalogue(chosen.role)), chosen.role))
    print(chosen.file)


if __name__ == "__main__":
    main()
