"""A wrong URL, server or certificate gives a one-line error, leaks no password and
changes nothing.
"""

import shutil
import subprocess
from contextlib import contextmanager

import asyncpg
import pytest

from api.database import logins
from common.settings import Settings
from ops.database.partitions import client_programs
from ops.deployment.install import checks, configuration, needs
from ops.servers.postgres import postgres_user
from ops.shared.errors import OperatorError
from tests.support.plain_redis import PASSWORD, plain_redis
from tests.support.ports import free_port
from tests.support.waiting import eventually


@pytest.fixture
def able(provider):
    """Make the admin a superuser, so that each test fails for one reason only."""
    provider.run("alter role dba superuser")
    return provider


def refusal(provider, *options, **urls):
    before = provider.outside()
    answer = provider.install(*options, **urls)
    assert answer.returncode == 2, answer.stdout
    [line] = answer.stderr.splitlines()
    assert "hunter2" not in line
    assert (provider.outside(), provider.file.exists()) == (before, False)
    return line


def test_wrong_urls_are_explained(able):
    here, nowhere = f"127.0.0.1:{able.superuser.port}", f"127.0.0.1:{free_port()}"
    for url, advice in {
        f"mysql://dba:hunter2@{here}/walks": "cannot be read",
        f"postgresql://dba:a@hunter2@{here}/walks": "percent-encode",
        f"postgresql://dba:a/hunter2@{here}/walks": "percent-encode",
        "postgresql://dba:hunter2@127.0.0.1:99999/walks": "cannot be read",
        f"postgresql://dba:hunter2@{here}/walks": "password authentication failed",
        f"postgresql://dba:hunter2@{nowhere}/walks": "Connection refused",
        able.url("postgres"): "a system database",
        able.url("walks?sslmode=yes"): "unknown sslmode",
        able.url("walks?sslmode=require"): "does not support SSL",
        able.url("walks?sslrootcert=/nonexistent"): "cannot be read",
        able.url("walks?sslcert=client.pem"): "unsupported option sslcert",
        able.url().replace(here, f"{here},{here}"): "each only once",
    }.items():
        assert advice in refusal(able, database_url=url), url
    redis = f"127.0.0.1:{able.redis_port}"
    for url, advice in {
        redis: "write redis://",
        f"redis://hunter2@{redis}": "put a colon before the password",
        f"redis://:a/hunter2@{redis}": "percent-encode",
        f"redis://:hunter2@{redis}": "refuses the user or the password",
        f"redis://:hunter2@{nowhere}": "check the address",
        f"redis://:hunter2@{redis}?ssl_ca_certs=/ca.pem": "need rediss://",
        able.redis_url.replace("/3", "/99"): "out of range",
    }.items():
        assert advice in refusal(able, redis_url=url), url
    assert "https://walks.example" in refusal(able, "--public-url", "walks.example")


@pytest.mark.parametrize("statement", ["create table orders ()", "create schema pgmq"])
def test_a_database_of_another_application_is_refused(able, statement):
    able.run("create database walks")
    able.run(statement, "walks")
    assert "needs a database of its own" in refusal(able)


def test_a_missing_extension_is_named(able, monkeypatch):
    wanted = needs.read()
    assert {"postgis": "public", "pg_partman": "partman"}.items() <= wanted.extensions.items()
    wanted.extensions["pg_future"] = "public"
    monkeypatch.setattr(needs, "read", lambda: wanted)
    assert "pg_future is not available on this server" in refusal(able)


def test_install_refuses_to_overwrite_the_settings_of_a_local_profile(able):
    able.file.write_text("SAFEROUTE_SERVERS='/somewhere'\n")
    answer = able.install()
    assert (answer.returncode, "runs its own servers" in answer.stderr) == (2, True)
    assert able.file.read_text() == "SAFEROUTE_SERVERS='/somewhere'\n"


def test_writing_settings_preserves_the_other_lines_of_the_file(tmp_path):
    file = tmp_path / "saferoute.env"
    file.write_text("# ours\nSAFEROUTE_DATABASE=a\nSAFEROUTE_DATABASE_CA=/a\nOTHER=1")
    configuration.write(file, {"database": "b", "database_ca": "", "admin_user": "c"})
    assert file.read_text() == "# ours\nSAFEROUTE_DATABASE='b'\nOTHER=1\nSAFEROUTE_ADMIN_USER='c'\n"


@pytest.mark.parametrize(
    ("options", "level", "advice"),
    [
        (("--maxmemory-policy", "allkeys-lru"), "warning", "set noeviction"),
        (("--rename-command", "EVAL", ""), "problem", "refuses a command"),
        (("--replicaof", "127.0.0.1", "{nowhere}"), "problem", "is a replica"),
        (("--cluster-enabled", "yes", "--cluster-port", "{nowhere}"), "problem", "some slots"),
    ],
)
def test_an_unsuitable_redis_is_reported(tmp_path, options, level, advice):
    with plain_redis(tmp_path, *(each.format(nowhere=free_port()) for each in options)) as port:
        found = checks.redis(Settings(redis_hosts=f"127.0.0.1:{port}", redis_password=PASSWORD))
    assert [each.level for each in found if advice in each.text] == [level]


def test_a_pg_dump_older_than_the_server_is_reported():
    newer = client_programs.newest().major + 1
    [found] = checks.pg_dump_for(newer)
    assert (found.level, f"postgresql-client-{newer}" in found.text) == ("problem", True)


def certificate(folder, name, *clock):
    """Create a self-signed certificate for 127.0.0.1, with its key in the same file."""
    path = folder / f"{name}.pem"
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=test"
    names = ("-addext", "subjectAltName=IP:127.0.0.1", "-keyout", path, "-out", path)
    subprocess.run([*clock, "openssl", *request.split(), *names], check=True, capture_output=True)
    shutil.chown(path, postgres_user())
    return path


@contextmanager
def with_tls(provider, path):
    settings = {"ssl_cert_file": path, "ssl_key_file": path, "ssl": "on"}
    for name, value in settings.items():
        provider.run(f"alter system set {name} = '{value}'")
    provider.run("select pg_reload_conf()")
    eventually(lambda: provider.run("show ssl_key_file") == [(str(path),)])
    try:
        yield
    finally:
        provider.run("alter system reset all")
        provider.run("select pg_reload_conf()")
        eventually(lambda: provider.run("show ssl") == [("off",)])


def test_install_verifies_the_tls_certificates_of_postgresql_and_redis(
    able, cluster_directory, tmp_path
):
    good, other = (certificate(cluster_directory, name) for name in ("good", "other"))
    expired = certificate(cluster_directory, "expired", "faketime", "-f", "-3d")
    verified = "walks?sslmode=verify-full&sslrootcert={}"
    with with_tls(able, good):
        assert able.install("--check", database_url=able.url(verified.format(good))).returncode == 0
        line = refusal(able, database_url=able.url(verified.format(other)))
        assert "certificate verify failed" in line
    with with_tls(able, expired):
        line = refusal(able, database_url=able.url(verified.format(expired)))
        assert "certificate verify failed" in line

    for served, trusted, advice in (
        (good, good, None),
        (good, other, ""),
        (expired,) * 2 + ("expired",),
    ):
        port = free_port()
        files = ("--tls-cert-file", served, "--tls-key-file", served, "--tls-auth-clients", "no")
        url = f"rediss://:p%40ss%2Fword@127.0.0.1:{port}?ssl_ca_certs={trusted}"
        with plain_redis(tmp_path, "--tls-port", str(port), *files):
            if advice is None:
                assert able.install("--check", redis_url=url).returncode == 0
            else:
                line = refusal(able, redis_url=url)
                assert "the server's TLS certificate was rejected" in line
                assert advice in line


async def test_the_api_connects_to_postgresql_with_the_configured_sslmode_and_ca(
    able, cluster_directory
):
    good, other = (certificate(cluster_directory, name) for name in ("served", "foreign"))
    able.run("create role authenticator login password 'a'")

    async def is_encrypted(**tls):
        settings = Settings(database="postgres", authenticator_password="a", **tls)
        where = logins.direct(settings, ("127.0.0.1", able.superuser.port))
        connection = await asyncpg.connect(**where | {"timeout": 60})
        found = await connection.fetchval(
            "select ssl from pg_stat_ssl where pid = pg_backend_pid()"
        )
        await connection.close()
        return found

    with with_tls(able, good):
        assert await is_encrypted(database_sslmode="verify-full", database_ca=good)
        assert await is_encrypted(database_sslmode="require")
        assert not await is_encrypted(database_sslmode="disable")
        with pytest.raises(OSError, match="CERTIFICATE_VERIFY_FAILED"):
            await is_encrypted(database_sslmode="verify-full", database_ca=other)


def test_the_check_tries_pg_partman_instead_of_believing_a_providers_role(provider):
    provider.grant_what_providers_grant()
    provider.run("drop schema if exists partman cascade; create schema partman", "walks")
    provider.run("create role rds_superuser; grant rds_superuser to dba")
    assert "creating pg_partman fails (permission denied" in refusal(provider)


def test_install_takes_no_default_address_in_silence(able, monkeypatch):
    assert "add --public-url" in able.install("--check").stdout
    given = able.install("--check", "--public-url", "https://walks.example")
    assert "--public-url" not in given.stdout

    monkeypatch.setattr(configuration, "settings", Settings)
    monkeypatch.setenv("SAFEROUTE_OWN_SERVERS", "true")
    with pytest.raises(OperatorError, match="database URL is missing"):
        configuration.choose(able.file, None, None, None)
    addresses = {
        "database_hosts": "db.example:5432",
        "redis_hosts": "redis.example:6379",
        "redis_url": "redis://redis.example",
        "public_url": "https://walks.example",
    }
    for name, value in addresses.items():
        monkeypatch.setenv(f"SAFEROUTE_{name.upper()}", value)
    assert addresses.items() <= configuration.choose(able.file, None, None, None).items()
