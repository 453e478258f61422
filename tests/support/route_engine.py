"""Runs the route engine as a real process for tests."""

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx

from tests.support.forked import Forked, main_of
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.waiting import eventually


@contextmanager
def engine(
    primary: Primary,
    database: str,
    folder: Path,
    port: int | None = None,
    main: Callable[[], None] | None = None,
) -> Iterator[Forked]:
    """Run `python -m routing` on routing.sock in `folder`, and wait until it has loaded a city.

    The engine serves its metrics on `port`. `main` replaces its entry point, to inject a fault.
    """
    port = port or free_port()
    environment = {
        "SAFEROUTE_ENV_FILE": "/nonexistent",
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary.port}",
        "SAFEROUTE_DATABASE": database,
        "SAFEROUTE_AUTHENTICATOR_PASSWORD": primary.password,
        "SAFEROUTE_ROUTING_SOCKET": str(folder / "routing.sock"),
        "SAFEROUTE_ADMIN_PORT": str(port),
    }
    log = folder / "routing.log"
    process = Forked(
        main or main_of("routing"), "routing", environment=environment, stdout=log, stderr=log
    )

    def has_loaded_city() -> bool:
        assert process.poll() is None, log.read_text()
        return metric(port, "networks") >= 1

    try:
        eventually(has_loaded_city)
        yield process
    finally:
        process.kill()
        process.wait()


def metric(port: int, name: str) -> float:
    """Return the metric `saferoute_routing_<name>`, or NaN if the engine does not answer."""
    try:
        page = httpx.get(f"http://127.0.0.1:{port}/metrics").text
    except httpx.TransportError:
        return math.nan
    return float(page.partition(f"\nsaferoute_routing_{name} ")[2].split()[0])
