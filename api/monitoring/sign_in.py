"""Whether people can sign in at this process, for `/ready` and `/metrics`."""

from collections.abc import Iterator

from prometheus_client.core import GaugeMetricFamily
from prometheus_client.metrics_core import Metric
from prometheus_client.registry import Collector

from api.callers.signing import Signing
from api.database.servers import Servers
from common.redis.client import Redis
from common.settings import Settings


class SignIn(Collector):
    """Checks the components that are needed to sign in and to renew a token."""

    def __init__(
        self, settings: Settings, signing: Signing, redis: Redis, servers: Servers
    ) -> None:
        """Store the components to check. The checks only read their state in memory, and never wait
        for the network.
        """
        self._has_secret = settings.session_secret is not None
        self._signing = signing
        self._redis = redis
        self._servers = servers
        redis.refusing.suspect()  # Find out at the start, before somebody fails to sign in.

    def obstacles(self) -> list[str]:
        """Return the reasons why people cannot sign in, or an empty list."""
        needs = {
            "SAFEROUTE_SESSION_SECRET is not set": self._has_secret,
            "there is no signing key: run `saferoute keys rotate`": self._signing.is_ready,
            "Redis does not answer": self._redis.is_up,
            "no primary database server answers": self._servers.states()["primary"] > 0,
        }
        unmet = [obstacle for obstacle, is_met in needs.items() if not is_met]
        return unmet + self._redis.full.sentences + self._redis.refusing.sentences

    def collect(self) -> Iterator[Metric]:
        """Yield the gauge for `/metrics`."""
        yield GaugeMetricFamily(
            "saferoute_sign_in_possible",
            "1 while people can sign in at this API process; else `/ready` says why not.",
            not self.obstacles(),
        )
