"""All connections to PostgreSQL use TLS, and a server with a bad certificate is not used."""

import contextlib
import subprocess
import sys
from pathlib import Path

import httpx
import psycopg
import pytest

from common.system.paths import REPOSITORY
from tests.contract.tls.conftest import NAME, Town
from tests.support.serving import Api
from tests.support.waiting import eventually

SESSIONS = """
select distinct coalesce(t.version, 'plain')
from pg_stat_activity as a join pg_stat_ssl as t using (pid)
where a.datname = current_database() and a.application_name like %s
"""
REASONS = [
    "IP address mismatch, certificate is not valid for '127.0.0.1'.",
    "certificate has expired",
    "unable to get local issuer certificate",
]


def how(town: Town, application: str) -> set[str]:
    """Return the TLS versions of an application's sessions."""
    return {version for (version,) in town.database.execute(SESSIONS, [f"{application}%"])}


def status(client: httpx.Client, api: Api) -> int:
    """Return the status of a call that needs the database."""
    return client.get(api.rpc("echo"), params={"words": "hello"}).status_code


def test_plain_connections_are_refused_by_the_server(town: Town) -> None:
    where = town.primary.conninfo(NAME)
    psycopg.connect(where, sslmode="require").close()
    with pytest.raises(psycopg.OperationalError, match="no encryption"):
        psycopg.connect(where, sslmode="disable")


def test_every_session_of_the_api_is_encrypted(town: Town, client: httpx.Client, api: Api) -> None:
    assert status(client, api) == 200
    assert how(town, "saferoute_api") == {"TLSv1.3"}


@pytest.mark.parametrize("reason", REASONS)
def test_a_server_with_a_bad_certificate_is_not_used(
    town: Town, client: httpx.Client, api: Api, reason: str
) -> None:
    def is_cut_off() -> bool:
        # Terminate the sessions on every poll, because a session that is still logging in is not
        # listed yet and would be missed.
        town.cut("saferoute_api")
        return status(client, api) == 503

    town.show(town.bad[reason])
    try:
        eventually(is_cut_off)
        expected = (
            f"Cannot use PostgreSQL at 127.0.0.1:{town.primary.port}: "
            f"the server's TLS certificate was rejected: {reason}"
        )
        eventually(lambda: [line["message"] for line in api.lines()].count(expected) == 1)
        told = town.command("alerts", "dead-letters")
        assert (told.returncode, told.stdout) == (2, "")
        assert len(told.stderr.splitlines()) == 1
        assert told.stderr.startswith("saferoute: cannot use PostgreSQL: ")
    finally:
        town.show(town.good)
    eventually(lambda: status(client, api) == 200)
    assert "Traceback" not in api.log.read_text()


def test_the_api_does_not_fall_back_to_plaintext(town: Town, client: httpx.Client) -> None:
    town.database.execute("alter system set ssl = off")
    town.database.execute("select pg_reload_conf()")
    try:
        with town.serve() as api:
            assert status(client, api) == 503
            assert str(api.messages()).count(f"{town.address}: the server does not offer TLS") == 1
    finally:
        town.database.execute("alter system set ssl = on")
        town.database.execute("select pg_reload_conf()")


def test_workers_and_their_broker_are_encrypted(town: Town, tmp_path: Path) -> None:
    log = tmp_path / "worker.log"
    with log.open("w") as stream:
        worker = subprocess.Popen(
            [sys.executable, "-m", "worker", "alarm"],
            cwd=REPOSITORY,
            env=town.environment(),
            stdout=stream,
            stderr=stream,
        )
    with contextlib.ExitStack() as ending:
        ending.callback(worker.wait)
        ending.callback(worker.kill)
        eventually(lambda: how(town, "saferoute queues") != set())
        assert how(town, "saferoute queues") == {"TLSv1.3"}


def test_the_command_line_tool_connects_with_tls(town: Town) -> None:
    told = town.command("alerts", "dead-letters")
    assert (told.returncode, told.stderr) == (0, "")


def test_a_process_with_an_expired_certificate_does_not_start(town: Town) -> None:
    expired = town.bad["certificate has expired"]
    identity = {
        "SAFEROUTE_TLS_CERTIFICATE": str(expired.path),
        "SAFEROUTE_TLS_KEY": str(expired.key_path),
    }
    for words in (["api"], ["worker", "alarm"]):
        process = subprocess.run(
            [sys.executable, "-m", *words],
            cwd=REPOSITORY,
            env=town.environment(**identity),
            capture_output=True,
            text=True,
            check=False,
        )
        assert process.returncode == 2
        told = f"saferoute: SAFEROUTE_TLS_CERTIFICATE: {expired.path} expired on "
        assert process.stderr.startswith(told)
        assert len(process.stderr.splitlines()) == 1
