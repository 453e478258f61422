"""Fixtures that enable TLS on the shared PostgreSQL, and require it for one database."""

import os
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

import httpx
import psycopg
import pytest

from ops.deployment.ha import certificates
from ops.deployment.ha.certificates import Certificate
from ops.servers import redis_cluster
from ops.servers.identity import Identity
from ops.servers.postgres import HBA, postgres_user
from tests.support.command import saferoute
from tests.support.postgres import GIVEN_SERVER, Primary
from tests.support.redis_cluster import TestCluster, start_cluster
from tests.support.serving import FUNCTIONS, Api, database_to_serve, serve

NAME = "encrypted"


@dataclass
class Town:
    """A database that requires TLS, with valid and invalid certificates."""

    primary: Primary
    database: psycopg.Connection
    """The superuser's connection."""
    authority: Path
    """The certificate of the trusted authority."""
    good: Certificate
    """A valid certificate for 127.0.0.1."""
    bad: dict[str, Certificate]
    """Invalid certificates, keyed by the error that each causes."""

    @property
    def settings(self) -> dict[str, str]:
        """The settings that make a process use TLS as a client."""
        return {"SAFEROUTE_TLS_CA": str(self.authority)}

    @property
    def identity(self) -> dict[str, str]:
        """The settings that also make a process serve TLS."""
        return {
            **self.settings,
            "SAFEROUTE_TLS_CERTIFICATE": str(self.good.path),
            "SAFEROUTE_TLS_KEY": str(self.good.key_path),
        }

    @property
    def address(self) -> str:
        """The database server's host and port."""
        return f"127.0.0.1:{self.primary.port}"

    def serve(
        self, module: str = "api", *, awaits_redis: bool = False, **settings: str
    ) -> AbstractContextManager[Api]:
        """Start a process that uses TLS both as a client and as a server."""
        given = {"SAFEROUTE_API_PROCESSES": "6", **self.identity, **settings}
        where = ([self.primary.port], NAME, self.primary.password, module)
        return serve(*where, awaits_redis=awaits_redis, **given)

    def context(self, certificate: Certificate | None) -> ssl.SSLContext:
        """Return the SSL context of a client that presents this certificate."""
        found = ssl.create_default_context(cafile=self.authority)
        if certificate is not None:
            found.load_cert_chain(certificate.path, certificate.key_path)
        return found

    def show(self, certificate: Certificate) -> None:
        """Make PostgreSQL present this certificate to new connections."""
        for name, path in (("cert", certificate.path), ("key", certificate.key_path)):
            self.database.execute(f"alter system set ssl_{name}_file = '{path}'")
        self.database.execute("select pg_reload_conf()")

    def cut(self, application: str) -> None:
        """Terminate an application's sessions, so that it has to reconnect."""
        self.database.execute(
            "select pg_terminate_backend(pid) from pg_stat_activity where application_name like %s",
            [f"{application}%"],
        )

    def environment(self, **settings: str) -> dict[str, str]:
        """Return the environment for a worker or a command."""
        return {
            "PATH": os.environ["PATH"],
            "SAFEROUTE_ENV_FILE": os.devnull,
            "SAFEROUTE_DATABASE_HOSTS": self.address,
            "SAFEROUTE_DATABASE": NAME,
            "SAFEROUTE_OWNER_PASSWORD": self.primary.password,
            "SAFEROUTE_WORKER_PASSWORD": self.primary.password,
            **self.settings,
            **settings,
        }

    def command(self, *words: str, **settings: str) -> subprocess.CompletedProcess[str]:
        """Run `saferoute`."""
        return saferoute(*words, **self.environment(**settings))


@pytest.fixture(scope="package")
def folder(cluster_directory: Path) -> Path:
    return cluster_directory / "certificates"


@pytest.fixture(scope="package")
def town(primary: Primary, template, folder: Path) -> Iterator[Town]:
    if GIVEN_SERVER:
        pytest.skip("the server of SAFEROUTE_TEST_SERVER gets no certificate")
    with database_to_serve(primary, template, NAME) as plain:
        plain.execute(FUNCTIONS.read_bytes())
        primary.let_in("saferoute_owner")
        primary.let_in("worker")
        good, bad = _certify(folder)
        town = Town(primary, plain, folder / "ours" / "ca.crt", good, bad)
        plain.execute("alter system set ssl = on")
        town.show(good)
        primary.server.admit(f"hostnossl {NAME} all all reject\n{HBA}")
        primary.server.reload()
        yield town
        for setting in ("ssl", "ssl_cert_file", "ssl_key_file"):
            plain.execute(f"alter system reset {setting}")
        primary.server.admit(HBA)
        primary.server.reload()


@pytest.fixture(scope="package")
def client(town: Town) -> Iterator[httpx.Client]:
    """Yield an HTTP client that presents a valid client certificate, as nginx does."""
    with httpx.Client(verify=town.context(town.good)) as found:
        yield found


@pytest.fixture(scope="package")
def nodes(town: Town, folder: Path, redis_dead_ms: int) -> Iterator[TestCluster]:
    """Start a Redis Cluster with TLS."""
    # Use a new folder. pytest groups async tests separately, so this fixture may be set up twice.
    folder = Path(tempfile.mkdtemp(prefix="redis-", dir=folder))
    folder.chmod(0o755)
    key = shutil.copy(town.good.key_path, folder / "redis.key")
    if os.geteuid() == 0:
        shutil.chown(key, redis_cluster.user())
    identity = Identity(town.authority, town.good.path, Path(key))
    cluster = start_cluster(folder, identity, redis_dead_ms)
    yield cluster
    for node in cluster.nodes:
        cluster.kill(node)


@pytest.fixture(scope="package")
def api(town: Town) -> Iterator[Api]:
    with town.serve() as served:
        yield served


def _certify(folder: Path) -> tuple[Certificate, dict[str, Certificate]]:
    ours, strange = folder / "ours", folder / "strange"
    certificates.make(ours, {"server": ["127.0.0.1", "localhost"], "elsewhere": ["10.0.0.1"]})
    certificates.make(strange, {"stranger": ["127.0.0.1"]})
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(certificates, "DAYS", -1)
        patch.setattr(certificates, "_EARLIER", timedelta(days=2))
        certificates.make(ours, {"expired": ["127.0.0.1"]})
    bad = {
        "IP address mismatch, certificate is not valid for '127.0.0.1'.": "elsewhere",
        "certificate has expired": "expired",
        "unable to get local issuer certificate": "stranger",
    }
    for path in folder.rglob("*"):
        path.parent.chmod(0o755)
        if os.geteuid() == 0 and path.suffix == ".key":
            # Give the file to PostgreSQL's user; root can still read it.
            shutil.chown(path, postgres_user())
    folders = {"elsewhere": ours, "expired": ours, "stranger": strange}
    wrong = {reason: Certificate(folders[name], name) for reason, name in bad.items()}
    return Certificate(ours, "server"), wrong
