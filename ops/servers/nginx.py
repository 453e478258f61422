"""Write and check the configuration of nginx, the gateway in front of the API and live processes.

One template serves both the local installation, where everything is on 127.0.0.1, and dedicated
gateway hosts. If we are root, nginx runs as Debian's user `www-data`, and gets the Linux capability
to open ports below 1024 if it needs them.
"""

import getpass
import ipaddress
import os
import resource
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from common.system.paths import FILES
from ops.servers import private, programs, templates
from ops.servers.alarm_calls import BUILT_IN, AlarmCalls
from ops.servers.identity import Identity
from ops.shared.errors import OperatorError

TEMPLATE = FILES / "deploy" / "nginx" / "nginx.conf.j2"
_MOST_FILES = 65536


@dataclass(frozen=True)
class Certificate:
    """The certificate and key that nginx presents to clients: PEM files that its user can read."""

    chain: Path
    """The server's certificate, followed by the intermediate certificates."""
    key: Path


@dataclass(frozen=True)
class Gateway:
    """An nginx instance: its folders, its addresses, and the processes behind it.

    Addresses are `ip:port`, so that nginx never depends on DNS.
    """

    data: Path
    """The folder in which nginx writes its runtime files."""
    listen: tuple[str, ...]
    """The addresses to listen on. They use TLS if `certificate` is set."""
    api: tuple[str, ...]
    """The addresses of the API processes."""
    live: tuple[str, ...]
    """The addresses of the live gateway processes."""
    certificate: Certificate | None = None
    lanes: tuple[str, ...] = ()
    """The addresses of the API processes that serve only calls about alerts."""
    alarm_calls: AlarmCalls = field(default_factory=lambda: BUILT_IN)
    """The functions that go to the lanes. nginx never refuses them."""
    identity: Identity | None = None
    """If set, nginx connects to the processes over TLS, with this client certificate and CA."""
    process_name: str = ""
    """The DNS name that the certificates of the API and live processes must contain.

    We connect to them by IP address, but nginx can verify a certificate only against a name.
    """
    redirect: tuple[str, ...] = ()
    """The addresses that redirect plain HTTP to HTTPS."""
    challenges: Path | None = None
    """The folder from which the `redirect` addresses serve ACME challenges."""
    plain: tuple[str, ...] = ()
    """Additional addresses that serve plain HTTP, for commands that run on this machine."""
    proxies: tuple[str, ...] = ()
    """The addresses or networks of trusted proxies in front of nginx. For their requests, the
    client's address is taken from X-Forwarded-For.
    """
    admits_only_proxies: bool = False
    """Whether to close connections from other machines, because only the proxies serve HTTPS."""
    public_scheme: str | None = None
    """The URL scheme that clients use. Set it if a proxy in front of nginx terminates TLS."""
    status: str | None = None
    """The internal address for health checks and nginx's connection counters."""
    schedulers: tuple[str, ...] = ()
    """The metrics addresses of Celery beat. nginx reports its own errors to each, over UDP."""
    etc: Path | None = None
    """The folder of nginx.conf. The default is `data`."""
    logs: Path | None = None
    """The folder of the access log. The default is `data`."""
    workers: int | None = None
    """The number of nginx worker processes. None means one per core, for a dedicated host."""
    calls_per_s: int = 200
    """The requests per second allowed for each client address and each API key. A short burst may
    exceed this rate by up to `burst` requests.
    """
    burst: int = 400
    connections: int = 200
    """The maximum number of concurrent requests of a client address or API key, in each worker."""
    watchers: int = 1000
    """The maximum number of WebSockets and event streams of a client address, in each worker."""
    uploads: int = 256
    """The maximum number of concurrent `record_points` calls that one nginx worker sends to one API
    process. It must be at least 4, and should hold the uploads of a stall of some seconds.
    """

    @property
    def tries(self) -> int:
        """The attempts that a call needs to get past all processes of one host."""
        kinds = (
            Counter(each.rpartition(":")[0] for each in kind) for kind in (self.api, self.live)
        )
        return 1 + max((count for kind in kinds for count in kind.values()), default=1)

    @property
    def port(self) -> int:
        """The port of the first `listen` address."""
        return int(self.listen[0].rpartition(":")[2])

    @property
    def configuration(self) -> Path:
        """The path of nginx.conf."""
        return (self.etc or self.data) / "nginx.conf"

    @property
    def access_log(self) -> Path:
        """The path of the access log, which has one line of JSON per request."""
        return (self.logs or self.data) / "access.log"

    @property
    def command(self) -> tuple[str, ...]:
        """The command that runs nginx in the foreground. Run it as nginx's user."""
        place = ("-p", f"{self.data}/", "-c", str(self.configuration))
        return (str(program()), *place, "-e", "stderr")

    @property
    def privilege(self) -> list[str]:
        """The prefix for `command` that runs nginx as its user, but lets it open ports below 1024.

        Empty unless we run as root and a `listen` or `redirect` port is below 1024.
        """
        ports = [int(address.rpartition(":")[2]) for address in (*self.listen, *self.redirect)]
        if os.geteuid() != 0 or min(ports) >= 1024:
            return []
        return programs.as_user(user(), ["net_bind_service"], "--pdeathsig=keep")

    def configure(self) -> bool:
        """Write the configuration, which applies after a reload. Return whether it changed."""
        for folder in (self.data, self.data / "temporary"):
            folder.mkdir(parents=True, exist_ok=True)
            if os.geteuid() == 0:
                shutil.chown(folder, "www-data", "www-data")
        if not private.write(self.configuration, self.render(), "www-data"):
            return False
        self._check()
        return True

    def render(self) -> str:
        """Return the text of nginx.conf."""
        _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
        return templates.header("See docs/reference/gateway.md.") + templates.render(
            TEMPLATE,
            gateway=self,
            files=_MOST_FILES if files == resource.RLIM_INFINITY else min(files, _MOST_FILES),
        )

    def _check(self) -> None:
        """Test the configuration with `nginx -t`.

        If the test fails, rename the file to `nginx.refused` and raise OperatorError.
        """
        try:
            command = (*self.privilege, *self.command, "-t", "-q")
            as_user = None if self.privilege else "www-data"
            programs.run(command, "nginx refuses its configuration", user=as_user)
        except OperatorError:
            self.configuration.rename(self.configuration.with_suffix(".refused"))
            raise


def user() -> str:
    """Return the system user that runs nginx: the current one, or `www-data` for root."""
    return "www-data" if os.geteuid() == 0 else getpass.getuser()


def program() -> Path:
    """Return the path of the nginx executable."""
    found = shutil.which("nginx", path=f"/usr/sbin:{os.environ['PATH']}")
    if not found:
        raise OperatorError("nginx is not installed. Install the package nginx.")
    return Path(found)


def is_usable_proxy(text: str) -> bool:
    """Return whether this is an IP address or a network, and not the whole internet."""
    try:
        return ipaddress.ip_network(text).prefixlen > 0
    except ValueError:
        return False
