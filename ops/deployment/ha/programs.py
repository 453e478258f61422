"""The programs of each host. supervisord runs them on simulated hosts, systemd on real ones."""

from dataclasses import dataclass, field

from ops.deployment.ha import files
from ops.deployment.ha import inventory as ports
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.place import Place

ROUTING_FOLDER = "/run/saferoute-routing"
"""The folder of the route engine's socket on a real host."""


@dataclass(frozen=True)
class Program:
    """A program that runs on a host: its name, its command line and the user that it runs as."""

    name: str
    command: tuple[str, ...]
    user: str | None = None
    """The system user that runs the program, or None for Safe Route's own user."""
    environment: dict[str, str] = field(default_factory=dict)
    stop_signal: str = "TERM"
    stop_s: int = 20
    """Seconds between the stop signal and SIGKILL."""

    @property
    def group(self) -> str:
        """The kind of program: its name up to the first hyphen."""
        return self.name.partition("-")[0]

    @property
    def is_ours(self) -> bool:
        """Whether the program runs the platform's own code."""
        return self.group in ("routing", "api", "live", "worker")


def programs(inventory: Inventory, host: Host, place: Place) -> tuple[Program, ...]:
    """Return a host's programs in start order."""
    if host in inventory.gateways:
        return _gateway(inventory, place)
    members = [_patroni(place, "patroni")]
    if host.name == inventory.analysts:
        members.append(_patroni(place, "patroni-analysts"))
    return (
        Program("etcd", ("/usr/bin/etcd", "--config-file", f"{place.etc}/etcd.yaml"), "etcd"),
        *(_redis(place, number) for number, _ in enumerate(ports.REDIS_PORTS, 1)),
        *members,
        Program("guard", (*_guard(place), f"{place.etc}/patroni.yaml"), "postgres"),
        *_platform_programs(inventory, place),
    )


def _patroni(place: Place, name: str) -> Program:
    command = (str(place.patroni), f"{place.etc}/{name}.yaml")
    # Allow 60 s to stop, because Patroni first stops PostgreSQL, which writes a checkpoint.
    return Program(name, command, "postgres", {"HOME": f"{place.data}/{name}"}, stop_s=60)


def _guard(place: Place) -> tuple[str, ...]:
    """Return the command for deploy/ha/guard.py, which handles failures that Patroni does not.

    The command uses the Python of Patroni's virtual environment, because the guard runs as
    `postgres`, and that user may be unable to read the platform's environment.
    """
    return str(place.patroni.with_name("python")), f"{place.etc}/guard.py"


def _redis(place: Place, number: int) -> Program:
    command = ("/usr/bin/redis-server", f"{place.etc}/redis-{number}.conf")
    return Program(f"redis-{number}", command, "redis")


def _platform_programs(inventory: Inventory, place: Place) -> tuple[Program, ...]:
    python = (str(place.python), "-m")
    known = {"SAFEROUTE_ENV_FILE": f"{place.etc}/saferoute.env"}
    # The route engine's socket is local to each host. On a real host, systemd creates its folder
    # (see units.py).
    folder = place.data if place.is_simulated else ROUTING_FOLDER
    known["SAFEROUTE_ROUTING_SOCKET"] = f"{folder}/routing.sock"
    routing = {**known, "SAFEROUTE_ADMIN_PORT": str(ports.ROUTING_METRICS_PORT)}
    if inventory.url:
        known["SAFEROUTE_PUBLIC_URL"] = inventory.url
    api = {
        "SAFEROUTE_API_PORT": str(ports.API_PORT),
        "SAFEROUTE_ADMIN_PORT": str(ports.API_ADMIN_PORT),
    }
    live = {
        "SAFEROUTE_LIVE_PORT": str(ports.LIVE_PORT),
        "SAFEROUTE_ADMIN_PORT": str(ports.LIVE_ADMIN_PORT),
    }
    beat = {"SAFEROUTE_WORKER_METRICS_PORT": str(ports.WORKER_METRICS_PORT)}
    return (
        Program("routing", (*python, "routing"), environment=routing),
        Program("api-1", (*python, "api"), environment={**known, **api}, stop_s=30),
        Program("live-1", (*python, "api.live"), environment={**known, **live}),
        Program("worker-alarm-1", (*python, "worker", "alarm"), environment=known, stop_s=30),
        Program("worker-default", (*python, "worker", "default"), environment=known, stop_s=30),
        Program("worker-bulk", (*python, "worker", "bulk"), environment=known, stop_s=30),
        Program("worker-beat", (*python, "worker", "beat"), environment={**known, **beat}),
    )


def _gateway(inventory: Inventory, place: Place) -> tuple[Program, ...]:
    nginx = files.gateway(inventory, place).command
    haproxy = ("/usr/sbin/haproxy", "-db", "-f", f"{place.etc}/haproxy.cfg")
    keepalived = (
        *("/usr/sbin/keepalived", "--dont-fork", "--log-console", "--vrrp"),
        *("--use-file", f"{place.etc}/keepalived.conf"),
        *("--pid", f"{place.data}/keepalived.pid", "--vrrp_pid", f"{place.data}/vrrp.pid"),
    )
    return (
        Program("nginx", nginx, "www-data", stop_signal="QUIT"),
        Program("haproxy", haproxy, "haproxy"),
        # keepalived runs as root, because it assigns the public IP address.
        Program("keepalived", keepalived, "root"),
    )
