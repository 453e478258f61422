"""A standby, Redis and the platform's own processes, around a primary."""

import os
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass

import jwt

from bench.harness.postgres import BenchServer, bench_server, standby_of
from bench.harness.processes import PYTHON, Cores, Process, Service, service, temporary_folder
from common.settings import Settings
from ops.servers.nodes import OPTIONS
from tests.support.ports import free_port
from tests.support.redis_cluster import TestCluster, start_cluster

SECRET = "the-secret-of-the-benchmark-0123456789"


@dataclass(frozen=True)
class Pair:
    """The primary and its standby."""

    primary: BenchServer
    standby: BenchServer

    @property
    def settings(self) -> Settings:
        """The settings of an API process, which give it 18 connections to each server."""
        return Settings(
            database_hosts=f"127.0.0.1:{self.primary.port},127.0.0.1:{self.standby.port}",
            database="saferoute",
            authenticator_password=self.primary.password,
            database_connections=39,
            api_processes=2,
        )


@contextmanager
def pair() -> Iterator[Pair]:
    """Start the primary and its standby, and remove them afterwards."""
    options = {**OPTIONS, "hot_standby": "on"}
    with bench_server() as primary, standby_of(primary, "standby", options) as standby:
        yield Pair(primary, standby)


@contextmanager
def bench_redis() -> Iterator[TestCluster]:
    """Start a Redis Cluster of three masters and three replicas, and remove it afterwards."""
    with temporary_folder() as folder:
        cluster = start_cluster(folder)
        try:
            yield cluster
        finally:
            for node in cluster.nodes:
                if node.port in cluster.processes:
                    cluster.kill(node)


def settings_for(
    server: BenchServer, redis: TestCluster | None = None, **more: object
) -> dict[str, str]:
    """Return the environment for a process that uses these servers, with `more` settings."""
    settings = {
        "env_file": os.devnull,
        "database_hosts": f"127.0.0.1:{server.port}",
        "database": "saferoute",
        **{f"{role}_password": server.password for role in ("owner", "authenticator", "worker")},
        "jwt_secret": SECRET,
        "admin_port": free_port(),
        **more,
    }
    return {
        **os.environ,
        # A benchmark without its own Redis gets a closed port, and not that of a local profile.
        "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}",
        **(redis.settings if redis else {}),
        **{f"SAFEROUTE_{name.upper()}": str(value) for name, value in settings.items()},
    }


def pinned_api(
    server: BenchServer, redis: TestCluster, cores: Cores, module: str = "api", **more: object
) -> AbstractContextManager[Service]:
    """Run an API process on the service's core, with `more` settings."""
    port = free_port()
    settings = settings_for(server, redis, api_port=port, **more)
    return service([*PYTHON, module], settings, port, cores.service)


@contextmanager
def api(servers: Pair, redis: TestCluster | None = None) -> Iterator[int]:
    """Run an API process that uses both servers, and yield its port."""
    port, names = free_port(), {"database_hosts", "database_connections", "api_processes"}
    more = servers.settings.model_dump(include=names)
    settings = settings_for(servers.primary, redis, api_port=port, **more)
    with Process([*PYTHON, "api"], settings) as process:
        assert process.hear().startswith("listening on ")
        yield port


def access_token(person: str) -> str:
    """Return a token that processes with `settings_for` accept for two hours."""
    claims = {"role": "authenticated", "sub": person, "exp": int(time.time()) + 7200}
    return jwt.encode(claims, jwt.Key.load(SECRET, "HS256"))
