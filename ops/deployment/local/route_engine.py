"""Wait for a local installation's route engine to load the street network."""

import re
import urllib.error
import urllib.request
from contextlib import suppress

from ops.deployment.local.profile import Profile
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_TIMEOUT_S = 30
_NETWORKS_METRIC = re.compile(rb"^saferoute_routing_networks ([0-9.]+)$", re.MULTILINE)


def wait_for_streets(profile: Profile) -> None:
    """Wait until the route engine has loaded a city, so that even the first route is fast.

    Give up silently after 30 s, because PostgreSQL can find routes without the engine.
    """
    url = next(process.admin_url for process in profile.processes if process.name == "routing")
    if url is None or _cities(url):
        return
    with step("Loading the streets into the route engine"), suppress(OperatorError):
        wait(lambda: _cities(url) > 0, _TIMEOUT_S, "The route engine has loaded no city yet.")


def _cities(admin_url: str) -> float:
    url = f"{admin_url}/metrics"
    try:
        with urllib.request.urlopen(url, timeout=5) as answer:  # noqa: S310 - our own address
            found = _NETWORKS_METRIC.search(answer.read())
    except urllib.error.URLError, OSError:
        return 0
    return float(found[1]) if found else 0
