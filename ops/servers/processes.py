"""The platform's Python processes on a host: route engine, API, live gateways and workers."""

import re
import urllib.error
import urllib.request
from collections.abc import Iterable
from dataclasses import dataclass, field

from common.settings import Settings
from ops.servers.counts import Counts
from ops.shared.errors import OperatorError

LANE = "sos"
"""The name of the API process that serves only calls about alerts."""
FURTHER_PORTS = 350
"""The distance from the first admin port to the lane's port, which further processes follow."""
PLAYGROUND = "playground"
STAND_IN = "model-stand-in"
_STAND_IN_PORT = 18102
"""The default port of the fake language model.

It follows the ports of the fake message providers, which `python -m tests.fixtures` starts.
"""


@dataclass(frozen=True)
class Process:
    """A Python process, with its name, module and ports."""

    name: str
    words: tuple[str, ...]
    """The arguments of `python -m`."""
    port: int | None = None
    admin_port: int | None = None
    environment: dict[str, str] = field(default_factory=dict)
    """Environment variables that are set for this process only."""
    host: str = "127.0.0.1"
    is_extra: bool = False
    """Whether it is beyond the least counts, and so may be added or removed while others run."""

    @property
    def kind(self) -> str:
        """Its name up to the first hyphen, such as `api`."""
        return self.name.partition("-")[0]

    @property
    def admin_url(self) -> str | None:
        """The base URL of its admin port, if it has one."""
        return None if self.admin_port is None else f"http://{self.host}:{self.admin_port}"

    @property
    def ready_url(self) -> str | None:
        """The URL that returns 200 while the process is ready. None if it has no admin port."""
        # Ask for no metric: collecting them can query the database, which is slow under load.
        path = "ready" if self.port else "metrics?name[]=none"
        return None if self.admin_url is None else f"{self.admin_url}/{path}"


@dataclass(frozen=True)
class Ports:
    """The ports of the first API process and live gateway, and the admin ports of the first API
    process and of the route engine.
    """

    api: int
    live: int
    admin: int
    routing: int

    def of(self, kind: str, index: int) -> tuple[int, int]:
        """Return the port and the admin port of an API process or live gateway, counted from 0."""
        first, offset = (self.api, 0) if kind == "api" else (self.live, 2)
        if index < 2:
            return first + index, self.admin + offset + index
        port = self.admin + FURTHER_PORTS + 2 + 4 * (index - 2) + offset
        return port, port + 1


def answers(url: str) -> bool:
    """Return whether this URL responds with 200."""
    try:
        with urllib.request.urlopen(url, timeout=5) as answer:  # noqa: S310
            return bool(answer.status == 200)
    except urllib.error.HTTPError as error:
        error.close()
        return False
    except OSError:
        return False


def processes(values: Settings, counts: Counts, least: Counts) -> tuple[Process, ...]:
    """Return all processes of the local installation."""
    admin = values.admin_port
    ours = on_ports(Ports(values.api_port, values.live_port, admin, admin + 5), counts, least)
    return (*ours, _stand_in(values)) if values.ai_provider == "stand-in" else ours


def playground(values: Settings) -> Process:
    """Return the process that serves the playground, on the port after the gateway's."""
    return Process(PLAYGROUND, ("ops.cli.demo.playground",), values.gateway_port + 1, is_extra=True)


def on_ports(ports: Ports, counts: Counts, least: Counts) -> tuple[Process, ...]:
    """Return a host's processes in start order. No port depends on the counts."""
    beat, lane = ports.admin + 4, ports.admin + FURTHER_PORTS
    metrics = {"SAFEROUTE_WORKER_METRICS_PORT": str(beat)}
    routing = {"SAFEROUTE_ADMIN_PORT": str(ports.routing)}
    return (
        Process("routing", ("routing",), None, ports.routing, routing),
        *(
            _listener(f"api-{n + 1}", ("api",), *ports.of("api", n), n >= least.api)
            for n in range(counts.api)
        ),
        _listener(LANE, ("api", LANE), lane, lane + 1, True),
        *(
            _listener(f"live-{n + 1}", ("api.live",), *ports.of("live", n), n >= least.live)
            for n in range(counts.live)
        ),
        *(
            Process(f"worker-alarm-{n + 1}", ("worker", "alarm"), is_extra=n >= least.alarm_workers)
            for n in range(counts.alarm_workers)
        ),
        Process("worker-default", ("worker", "default")),
        *(
            Process(f"worker-default-{n + 1}", ("worker", "default"), is_extra=True)
            for n in range(1, counts.default_workers)
        ),
        Process("worker-bulk", ("worker", "bulk")),
        Process("worker-beat", ("worker", "beat"), None, beat, metrics),
    )


def addresses(found: Iterable[Process], kind: str) -> tuple[str, ...]:
    """Return the addresses of the processes of one kind.

    The hosts alternate, so that nginx retries a failed call on another host.
    """
    listening = sorted((each.port, each.host) for each in found if each.kind == kind)
    return tuple(f"{host}:{port}" for port, host in listening)


def _listener(name: str, words: tuple[str, ...], port: int, admin: int, is_extra: bool) -> Process:
    setting = "SAFEROUTE_API_PORT" if words[0] == "api" else "SAFEROUTE_LIVE_PORT"
    environment = {setting: str(port), "SAFEROUTE_ADMIN_PORT": str(admin)}
    return Process(name, words, port, admin, environment, is_extra=is_extra)


def _stand_in(values: Settings) -> Process:
    """Return the process of the fake language model, for the AI provider `stand-in`."""
    url = values.ai_url or f"http://127.0.0.1:{_STAND_IN_PORT}"
    found = re.fullmatch(r"http://127\.0\.0\.1:([0-9]{4,5})", url)
    if found is None:
        raise OperatorError(
            f"SAFEROUTE_AI_URL is {url}, but the fake AI provider `stand-in` needs a local "
            f"address such as http://127.0.0.1:{_STAND_IN_PORT}. Set SAFEROUTE_AI_PROVIDER to "
            "your provider, or remove the URL."
        )
    return Process(STAND_IN, ("ops.ai.stand_in", "--port", found[1]), int(found[1]))
