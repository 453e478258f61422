"""Commands name the real cause of a wrong password or role."""

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port


@pytest.mark.parametrize("command", ["cities list", "replicas status"])
def test_a_wrong_password_names_its_setting(shared_db: psycopg.Connection, command: str) -> None:
    wrong = owners_environment(shared_db) | {"SAFEROUTE_OWNER_PASSWORD": "hunter2"}
    wrong["SAFEROUTE_ANALYST_ADDRESS"] = wrong["SAFEROUTE_DATABASE_HOSTS"]
    wrong["SAFEROUTE_PATRONI_PORT"] = str(free_port())
    done = saferoute_here(*command.split(), **wrong)
    assert done.returncode == 2
    assert done.stderr == (
        "saferoute: PostgreSQL rejected the password of saferoute_owner: "
        "check SAFEROUTE_OWNER_PASSWORD, or finish its change (docs/how-to/change-secrets.md)\n"
    )


def test_tokens_are_only_for_roles_that_the_api_can_take(shared_db: psycopg.Connection) -> None:
    environment = owners_environment(shared_db) | {"SAFEROUTE_JWT_SECRET": "s" * 40}
    for role in ("admin", "operator"):
        done = saferoute_here("token", "--role", role, **environment)
        assert (done.returncode, done.stdout) == (2, "")
        assert f"the API has no role {role}" in done.stderr
    # Like a role that a DBA has granted, authenticator is found only by asking the database.
    for role in ("web_operator", "authenticator"):
        assert saferoute_here("token", "--role", role, **environment).stdout.startswith("ey")
