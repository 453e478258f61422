"""Run a real Redis without cluster mode, as a hosting provider or Debian's package does."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import quote

import redis

from ops.servers import redis_cluster
from tests.support.ports import free_port
from tests.support.waiting import MAX_WAIT_S, ask_until

PASSWORD = "p@ss/word"


@contextmanager
def plain_redis(folder: Path, *options: str, port: int | None = None) -> Iterator[int]:
    """Run a server and yield its port. `options` are further arguments of redis-server."""
    port = port or free_port()
    fixed = ("--bind", "127.0.0.1", "--port", str(port), "--save", "", "--requirepass", PASSWORD)
    command = [redis_cluster.program(), *fixed, "--dir", folder, *options]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        try:
            ask_until(lambda: _answers(port), seconds=MAX_WAIT_S, pause_s=0.01)
            yield port
        finally:
            process.kill()


@contextmanager
def redis_server() -> Iterator[str]:
    """Run a server and yield its URL."""
    with TemporaryDirectory() as folder, plain_redis(Path(folder)) as port:
        yield f"redis://:{quote(PASSWORD, safe='')}@127.0.0.1:{port}/0"


def connect(port: int, db: int = 0) -> redis.Redis:
    """Connect to the server as the default user."""
    return redis.Redis("127.0.0.1", port, db, PASSWORD, retry=None)


def _answers(port: int) -> bool:
    try:
        with connect(port) as client:
            return client.ping()
    except redis.ConnectionError:
        return False
