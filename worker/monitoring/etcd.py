"""Read whether a cluster's etcd has its quorum, for the verdict on health.

The primary cannot tell, because Patroni's failsafe mode keeps it serving without etcd.
"""

import ssl
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import httpx

from common.settings import Settings
from common.settings.addresses import ETCD_PORT
from common.system.findings import Finding
from common.system.paths import HOME

PROBE = "etcd"
_TIMEOUT_S = 3
_START = (
    "Run `systemctl restart saferoute-etcd` there, or `saferoute ha up` for a simulated cluster. "
    "If it runs, check the network between the hosts."
)


class Quorum:
    """Reports a member only if it fails twice in a row, so that a restart is no concern."""

    def __init__(self, values: Settings, port: int = ETCD_PORT) -> None:
        """Watch the database hosts, each of which is a member."""
        self._values, self._port = values, port
        self._failed_before: set[str] = set()

    def read(self) -> list[Finding]:
        """Ask every member. Raises OSError if this host's certificates cannot be read."""
        hosts = [host for host, _ in self._values.hosts]
        with ThreadPoolExecutor() as pool:
            answers = dict(
                zip(hosts, pool.map(partial(self._ask, self._tls()), hosts), strict=True)
            )
        failed = {host for host, is_healthy in answers.items() if not is_healthy}
        lasting, self._failed_before = failed & self._failed_before, failed
        if not lasting:
            return [Finding(PROBE, "ok", "etcd has its quorum, so a failover is possible")]
        # Without a quorum, even the members that run are unhealthy, but they are not to blame.
        names = ", ".join(sorted({host for host in lasting if answers[host] is None} or lasting))
        if len(lasting) == len(hosts):
            text = f"etcd has lost its quorum, so no failover is possible. It fails on {names}."
            return [Finding(PROBE, "problem", f"{text} {_START}")]
        text = f"etcd fails on {names}. It loses its quorum if half of its members fail."
        return [Finding(PROBE, "warning", f"{text} {_START}")]

    def _tls(self) -> ssl.SSLContext:
        context, values = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), self._values
        if values.tls_ca and values.tls_certificate and values.tls_key:
            context.load_verify_locations(HOME / values.tls_ca)
            context.load_cert_chain(HOME / values.tls_certificate, HOME / values.tls_key)
        return context

    def _ask(self, tls: ssl.SSLContext, host: str) -> bool | None:
        """Return whether a member can read with a quorum, or None if it is down or cut off."""
        url = f"{'https' if self._values.tls_ca else 'http'}://{host}:{self._port}"
        with httpx.Client(base_url=url, verify=tls, timeout=_TIMEOUT_S, trust_env=False) as client:
            is_healthy = None
            try:
                # This answers at once, while /health may wait for a leader until we give up.
                client.get("/version")
                is_healthy = False
                return client.get("/health").is_success
            except httpx.HTTPError:
                return is_healthy
