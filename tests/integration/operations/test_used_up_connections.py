"""Commands name the primary's own error, and the urgent ones work while connections are used up."""

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import psycopg
import pytest

from ops.deployment import replicas
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.waiting import wait_for

SOS = """select set_config('request.jwt.claims',
    '{"role": "authenticated", "sub": "0192f0c1-aaaa-4000-8000-000000000002"}', true),
    api.raise_sos()"""


@pytest.fixture
def environment(own_db: psycopg.Connection, standby: Primary) -> Iterator[dict[str, str]]:
    """Yield the settings of a platform with an open alert, whose standby is listed last."""
    own_db.execute(SOS)
    known = owners_environment(own_db)
    own_db.autocommit = True
    own_db.execute("create role a_superuser login superuser password 'admin'")
    own_db.execute("create role a_dba login password 'admin' in role saferoute_owner")
    known["SAFEROUTE_DATABASE_HOSTS"] += f",127.0.0.1:{standby.port}"
    with psycopg.connect(standby.conninfo("postgres"), autocommit=True) as replica:
        replayed = "select from pg_roles where rolname = 'a_dba'"
        wait_for(lambda: replica.execute(replayed).rowcount, "the standby has the roles")
    yield known | {
        "SAFEROUTE_ADMIN_PASSWORD": "admin",
        "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}",
    }
    own_db.execute("drop role a_superuser, a_dba")


@contextmanager
def all_connections_of(role: str, password: str, db: psycopg.Connection) -> Iterator[None]:
    """Hold as many sessions as PostgreSQL gives this role."""
    where = {"host": db.info.host, "port": db.info.port, "dbname": db.info.dbname}
    with ExitStack() as held:
        with pytest.raises(psycopg.OperationalError, match=r"too many|slots are reserved"):  # noqa: PT012
            for _ in range(1000):
                held.enter_context(psycopg.connect(user=role, password=password, **where))
        yield


@pytest.mark.parametrize(
    ("taker", "password", "admin"),
    [("saferoute_owner", "owner", "a_dba"), ("a_dba", "admin", "a_superuser")],
    ids=["the role's limit, without a superuser", "max_connections"],
)
def test_check_and_alerts_work_while_connections_are_used_up(
    own_db: psycopg.Connection, environment: dict[str, str], taker: str, password: str, admin: str
) -> None:
    with all_connections_of(taker, password, own_db):
        listed = saferoute_here(
            "alerts", "list", "--json", SAFEROUTE_ADMIN_USER=admin, **environment
        )
        checked = saferoute_here("check", SAFEROUTE_ADMIN_USER=admin, **environment)
    assert listed.returncode == 0, listed.stderr
    assert [alert["cause"] for alert in json.loads(listed.stdout)] == ["sos"]
    assert "the database accepts writes" in checked.stdout
    assert "database does not answer" not in checked.stdout


@pytest.mark.parametrize("command", ["alerts list", "check", "partitions health", "status"])
def test_without_an_admin_commands_name_the_used_up_connections(
    own_db: psycopg.Connection, environment: dict[str, str], command: str
) -> None:
    with all_connections_of("saferoute_owner", "owner", own_db):
        done = saferoute_here(*command.split(), SAFEROUTE_ADMIN_USER="nobody", **environment)
    said = done.stdout + done.stderr
    assert f'{own_db.info.port}: too many connections for role "saferoute_owner"' in said
    assert "read-only" not in said
    assert " down" not in said


def test_the_status_of_replicas_does_not_take_a_full_primary_for_a_lost_one(
    own_db: psycopg.Connection, environment: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replicas, "names", dict)  # Only a profile has names for its servers.
    with all_connections_of("saferoute_owner", "owner", own_db):
        done = saferoute_here("replicas", "status", **environment)
    assert "too many connections" in done.stderr
    assert "no primary" not in done.stdout


def test_a_primary_that_is_down_is_named_by_its_address(
    environment: dict[str, str], standby: Primary
) -> None:
    gone = f"127.0.0.1:{free_port()}"
    environment["SAFEROUTE_DATABASE_HOSTS"] = f"{gone},127.0.0.1:{standby.port}"
    done = saferoute_here("alerts", "list", **environment)
    assert done.stderr == (
        f"saferoute: cannot use PostgreSQL: {gone}: Connection refused. See `saferoute status`\n"
    )
