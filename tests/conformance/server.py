"""Runs the API on a database that has the SQL functions that the conformance cases call."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
from pytest_postgresql.executors import NoopExecutor

from tests.conformance.cases import SECRET, Config
from tests.support.postgres import Primary
from tests.support.serving import database_to_serve, serve

DATABASE = "conformance"
_ROLES = ("web_user", "web_ops")


@contextmanager
def functions(primary: Primary, template: NoopExecutor | str, fixtures: Path) -> Iterator[None]:
    """Create a temporary database with the functions of this SQL file."""
    try:
        with database_to_serve(primary, template, DATABASE) as connection:
            # The cases assume PostgreSQL's default, that anybody may call a new function.
            connection.execute("drop event trigger saferoute_require_grant")
            connection.execute(fixtures.read_bytes())
            # Unregister our own endpoints, because some cases reuse their names.
            connection.execute("delete from core.endpoints")
            yield
    finally:
        with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
            for role in _ROLES:
                connection.execute(f"drop role if exists {role}")


@contextmanager
def server(primary: Primary, config: Config) -> Iterator[str]:
    """Run an API with these settings, and yield its URL."""
    # The cases assume an explicit schema list. Without one, our API would also accept `public`.
    wanted = {"db_schemas": "api", **json.loads(config)}
    settings = {"SAFEROUTE_JWT_SECRET": SECRET}
    if "jwt_aud" in wanted:
        settings["SAFEROUTE_JWT_AUDIENCE"] = wanted["jwt_aud"]
    # Like PostgREST, our API reads these two settings from the database.
    names = {"db_schemas": "pgrst.db_schemas", "db_anon_role": "pgrst.db_anon_role"}
    with psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as connection:
        for name in wanted.keys() & names.keys():
            value = wanted[name] or ""
            connection.execute(
                f"alter role authenticator in database {DATABASE} set {names[name]} = '{value}'"
            )
        try:
            with serve([primary.port], DATABASE, primary.password, **settings) as api:
                yield api.url
        finally:
            connection.execute(f"alter role authenticator in database {DATABASE} reset all")
