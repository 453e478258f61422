"""Fixtures for a managed PostgreSQL: empty, and with an admin who is not a superuser."""

import os
import secrets
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

import psycopg
import pytest

from ops.servers.postgres import Server
from tests.support.command import saferoute_here
from tests.support.plain_redis import PASSWORD, plain_redis
from tests.support.ports import free_port
from tests.support.postgres import Primary

ADMIN_PASSWORD = "it's a p@ss/word\\"
EMPTY_SERVER = os.environ.get("SAFEROUTE_TEST_EMPTY_SERVER")
"""A superuser's connection string for a throw-away server on 127.0.0.1 to use instead of ours."""


@dataclass
class Provider:
    """The server, a plain Redis, and the settings file that an installation would write."""

    superuser: Primary
    redis_port: int
    file: Path

    def run(self, statement, database="postgres"):
        """Run SQL as the provider's superuser, and return the rows if there are any."""
        with psycopg.connect(self.superuser.conninfo(database), autocommit=True) as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def url(
        self, database: str = "walks", user: str = "dba", password: str = ADMIN_PASSWORD
    ) -> str:
        login = f"{user}:{quote(password, safe='')}"
        return f"postgresql://{login}@127.0.0.1:{self.superuser.port}/{database}"

    @property
    def redis_url(self):
        return f"redis://:{quote(PASSWORD, safe='')}@127.0.0.1:{self.redis_port}/3"

    def install(self, *options, database_url=None, redis_url=None):
        urls = {
            "SAFEROUTE_ADMIN_URL": database_url or self.url(),
            "SAFEROUTE_REDIS_URL": redis_url or self.redis_url,
        }
        return saferoute_here("--on", self.file, "install", *options, **urls)

    def grant_what_providers_grant(self):
        self.run("alter role dba createrole createdb")
        self.run("grant pg_monitor to dba with admin option")
        self.run("create database walks owner dba")
        # A managed-database provider lets its admin role create these extensions. On our test
        # server only a superuser may do that, so the superuser creates them here.
        self.run("create extension postgis; create extension pgrouting", "walks")
        if self.run("select current_setting('server_version_num')::integer < 160000") == [(True,)]:
            self.run(  # pg_partman 4 needs a superuser too
                "create schema partman authorization dba;"
                "create extension pg_partman schema partman;"
                "grant all on all tables in schema partman to dba with grant option;"
                "grant all on all routines in schema partman to dba with grant option",
                "walks",
            )

    def outside(self):
        """Return the server-wide state: roles, their memberships and settings, and databases."""
        return self.run("""
            select concat_ws(' ', r, shobj_description(r.oid, 'pg_authid')) from pg_authid as r
            union all select m::text from pg_auth_members as m
            union all select s::text from pg_db_role_setting as s
            union all select concat_ws(' ', datname, datdba, datacl) from pg_database
            order by 1
        """)

    def reset(self):
        for (name,) in self.run("select datname from pg_database where oid >= 16384"):
            self.run(f"drop database {name} with (force)")
        roles = self.run("select rolname from pg_roles where oid >= 16384 order by oid desc")
        for (name,) in roles:
            self.run(f"drop role {name}")
        password = ADMIN_PASSWORD.replace("'", "''")
        self.run(f"create role dba login password '{password}'")


@pytest.fixture(scope="package")
def empty_server(cluster_directory):
    if EMPTY_SERVER:
        where = psycopg.conninfo.conninfo_to_dict(EMPTY_SERVER)
        yield Primary(Server(cluster_directory / "given", int(where["port"])), where["password"])
        return
    server = Server(cluster_directory / "provider" / "data", free_port())
    password = secrets.token_urlsafe(16)
    hba = "host all all 127.0.0.1/32 scram-sha-256\n"
    # Apart from fsync, the server keeps PostgreSQL's default settings.
    server.create_primary(password, {"fsync": "off"}, hba)
    server.start()
    yield Primary(server, password)
    server.stop("immediate")


@pytest.fixture(scope="package")
def redis_port(tmp_path_factory):
    with plain_redis(tmp_path_factory.mktemp("redis")) as port:
        yield port


@pytest.fixture
def provider(empty_server, redis_port, tmp_path):
    """Return an empty server on which the admin `dba` has no rights except to log in."""
    found = Provider(empty_server, redis_port, tmp_path / "saferoute.env")
    found.reset()
    return found
