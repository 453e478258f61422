"""The platform's Python processes on a host: route engine, API, live gateways and workers."""

import re
import urllib.error
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass, field

from common.settings import Settings
from ops.shared.errors import OperatorError

_Ports = list[tuple[int, int]]
"""The port and the admin port of each process of one kind."""
_COUNT = 2
"""The number of API processes, of live gateways, and of alarm workers."""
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


def answers(url: str) -> bool:
    """Return whether this URL responds with 200."""
    try:
        with urllib.request.urlopen(url, timeout=5) as answer:  # noqa: S310
            return bool(answer.status == 200)
    except (urllib.error.URLError, OSError):
        return False


def processes(values: Settings, *, is_small: bool = False) -> tuple[Process, ...]:
    """Return all processes of the local installation. Processes of one kind have consecutive ports.

    A small installation has only one live gateway and one alarm worker. That is enough even for a
    restart, because watchers reconnect and alarms wait in their queue. It still has two API
    processes, so that one can answer HTTP requests while the other restarts.
    """
    count, admin = 1 if is_small else _COUNT, values.admin_port
    ours = on_ports(
        api=[(values.api_port + n, admin + n) for n in range(_COUNT)],
        live=[(values.live_port + n, admin + _COUNT + n) for n in range(count)],
        beat=admin + 2 * _COUNT,
        routing=admin + 2 * _COUNT + 1,
    )
    return (*ours, _stand_in(values)) if values.ai_provider == "stand-in" else ours


def on_ports(api: _Ports, live: _Ports, beat: int, routing: int) -> tuple[Process, ...]:
    """Return a host's processes in start order, with one alarm worker for each live gateway."""
    metrics = {"SAFEROUTE_WORKER_METRICS_PORT": str(beat)}
    return (
        Process("routing", ("routing",), None, routing, {"SAFEROUTE_ADMIN_PORT": str(routing)}),
        *_listeners("api", "api", "SAFEROUTE_API_PORT", api),
        *_listeners("live", "api.live", "SAFEROUTE_LIVE_PORT", live),
        *(Process(f"worker-alarm-{n + 1}", ("worker", "alarm")) for n in range(len(live))),
        Process("worker-default", ("worker", "default")),
        Process("worker-bulk", ("worker", "bulk")),
        Process("worker-beat", ("worker", "beat"), None, beat, metrics),
    )


def connected(*, is_small: bool) -> int:
    """Return the total number of API processes and live gateways.

    The available database connections are divided among these processes.
    """
    return _COUNT + (1 if is_small else _COUNT)


def _listeners(kind: str, module: str, setting: str, ports: _Ports) -> Iterator[Process]:
    for number, (port, admin_port) in enumerate(ports, 1):
        environment = {setting: str(port), "SAFEROUTE_ADMIN_PORT": str(admin_port)}
        yield Process(f"{kind}-{number}", (module,), port, admin_port, environment)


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
