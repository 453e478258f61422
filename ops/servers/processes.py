"""The local installation's Python processes: route engine, API, live gateways and workers."""

import re
import urllib.error
import urllib.request
from dataclasses import dataclass, field

from common.settings import Settings
from ops.shared.errors import OperatorError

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

    @property
    def admin_url(self) -> str | None:
        """The base URL of its admin port, if it has one."""
        return None if self.admin_port is None else f"http://127.0.0.1:{self.admin_port}"

    @property
    def ready_url(self) -> str | None:
        """The URL that returns 200 while the process is ready. None if it has no admin port."""
        path = "ready" if self.port else "metrics"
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
    count = 1 if is_small else _COUNT
    return (
        _routing(values),
        *(_api(values, number) for number in range(_COUNT)),
        *(_live(values, number) for number in range(count)),
        *(Process(f"worker-alarm-{number + 1}", ("worker", "alarm")) for number in range(count)),
        Process("worker-default", ("worker", "default")),
        Process("worker-bulk", ("worker", "bulk")),
        _beat(values),
        *([_stand_in(values)] if values.ai_provider == "stand-in" else []),
    )


def connected(*, is_small: bool) -> int:
    """Return the total number of API processes and live gateways.

    The available database connections are divided among these processes.
    """
    return _COUNT + (1 if is_small else _COUNT)


def _api(values: Settings, number: int) -> Process:
    port, admin_port = values.api_port + number, values.admin_port + number
    ports = {"SAFEROUTE_API_PORT": str(port), "SAFEROUTE_ADMIN_PORT": str(admin_port)}
    return Process(f"api-{number + 1}", ("api",), port, admin_port, ports)


def _live(values: Settings, number: int) -> Process:
    port, admin_port = values.live_port + number, values.admin_port + _COUNT + number
    ports = {"SAFEROUTE_LIVE_PORT": str(port), "SAFEROUTE_ADMIN_PORT": str(admin_port)}
    return Process(f"live-{number + 1}", ("api.live",), port, admin_port, ports)


def _routing(values: Settings) -> Process:
    port = values.admin_port + 2 * _COUNT + 1
    return Process(
        "routing", ("routing",), admin_port=port, environment={"SAFEROUTE_ADMIN_PORT": str(port)}
    )


def _beat(values: Settings) -> Process:
    port = values.admin_port + 2 * _COUNT
    ports = {"SAFEROUTE_WORKER_METRICS_PORT": str(port)}
    return Process("worker-beat", ("worker", "beat"), admin_port=port, environment=ports)


def _stand_in(values: Settings) -> Process:
    """Return the process of the fake language model, for the AI provider `stand-in`."""
    url = values.ai_url or f"http://127.0.0.1:{_STAND_IN_PORT}"
    found = re.fullmatch(r"http://127\.0\.0\.1:([0-9]{4,5})", url)
    if found is None:
        raise OperatorError(
            f"SAFEROUTE_AI_URL is {url}: say by SAFEROUTE_AI_PROVIDER whose it is, or remove it; "
            f"the stand-in for models has a port on 127.0.0.1, as http://127.0.0.1:{_STAND_IN_PORT}"
        )
    return Process(STAND_IN, ("ops.ai.stand_in", "--port", found[1]), int(found[1]))
