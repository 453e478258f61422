"""Runs the route engine for tests, as a real process or inside their own."""

import json
import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
import psycopg

from routing import reader
from routing.engine import UNKNOWN, Engine
from tests.support.forked import Forked, main_of
from tests.support.ports import free_port
from tests.support.postgres import Primary, conninfo
from tests.support.waiting import eventually

_JSON = ("via", "guidance", "keep_away", "route")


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


def known(connection: psycopg.Connection) -> Engine:
    """Return an engine that has loaded the city."""
    engine = Engine(2**28)
    with psycopg.connect(conninfo(connection), autocommit=True) as standby:
        for city_id in reader.versions(standby):
            network = reader.read(standby, city_id)
            assert network is not None
            engine.put(network)
    return engine


def by_engine(
    connection: psycopg.Connection, engine: Engine, arguments: dict[str, Any], part: str = "walks"
) -> Any:
    """Compute the API's response with the route engine. Return None if the engine cannot answer and
    PostgreSQL would have to search instead.
    """
    plan = f"select routing.plan_{part}(%s)::text"
    tell = f"select routing.format_{part}(%s, %s)::json"
    question = connection.execute(plan, [json.dumps(arguments)]).fetchone()[0]
    found = engine.answer(question.encode())
    if found == UNKNOWN:
        return None
    return connection.execute(tell, [question, found.decode()]).fetchone()[0]


def by_postgresql(
    connection: psycopg.Connection, arguments: dict[str, Any], function: str = "safe_routes"
) -> Any:
    names = ", ".join(f"{name} => %({name})s" for name in arguments)
    values = {
        name: json.dumps(value) if name in _JSON and not isinstance(value, str) else value
        for name, value in arguments.items()
    }
    return connection.execute(f"select api.{function}({names})", values).fetchone()[0]
