"""The programs of each host. supervisord runs them on simulated hosts, systemd on real ones."""

from collections.abc import Iterator

from ops.deployment.ha import files
from ops.deployment.ha import inventory as ports
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.place import Place
from ops.servers.supervision import Program

ROUTING_FOLDER = "/run/saferoute-routing"
"""The folder of the route engine's socket on a real host."""

_OWN_SESSION = (
    *("/usr/bin/python3", "-ISc"),
    "import os, sys; os.setpgid(0, os.getpgid(os.getppid())); os.setsid(); "
    "os.execv(sys.argv[1], sys.argv[1:])",
)
"""A prefix that gives a program on a simulated host its own share of the CPU, as a unit has.

Linux shares the CPU between sessions, and each PostgreSQL backend is one. In supervisord's session,
a Redis node on a busy machine waits so long that the others take it for dead, and after a reboot
Patroni starts PostgreSQL only when all other programs have loaded. `setsid` would fork, because
supervisord's children lead a process group.
"""


def programs(inventory: Inventory, host: Host, place: Place) -> tuple[Program, ...]:
    """Return a host's programs in start order."""
    if host in inventory.gateways:
        return _gateway(inventory, place)
    if host in inventory.stateless.hosts:
        return tuple(_platform_programs(inventory, host, place))
    members = [_patroni(place, "patroni")]
    if host.name == inventory.analysts:
        members.append(_patroni(place, "patroni-analysts"))
    return (
        Program("etcd", ("/usr/bin/etcd", "--config-file", f"{place.etc}/etcd.yaml"), "etcd"),
        *(_redis(place, number) for number, _ in enumerate(ports.REDIS_PORTS, 1)),
        *members,
        Program("guard", (*_guard(place), f"{place.etc}/patroni.yaml"), "postgres"),
        _backup_watcher(place),
        *_platform_programs(inventory, host, place),
    )


def _patroni(place: Place, name: str) -> Program:
    command = _with_own_share(place, str(place.patroni), f"{place.etc}/{name}.yaml")
    # Allow 60 s to stop, because Patroni first stops PostgreSQL, which writes a checkpoint.
    return Program(name, command, "postgres", {"HOME": f"{place.data}/{name}"}, stop_s=60)


def _guard(place: Place) -> tuple[str, ...]:
    """Return the command for deploy/ha/guard.py, which handles failures that Patroni does not.

    The command uses the Python of Patroni's virtual environment, because the guard runs as
    `postgres`, and that user may be unable to read the platform's environment.
    """
    return str(place.patroni.with_name("python")), f"{place.etc}/guard.py"


def _backup_watcher(place: Place) -> Program:
    # On a simulated host, `postgres` may be unable to read the platform's environment.
    return Program(
        "backup-watcher",
        (place.python, "-m", "ops.database.backups.watcher"),
        None if place.is_simulated else "postgres",
        {"SAFEROUTE_ENV_FILE": f"{place.etc}/backup.env"},
        directory=place.code,
    )


def _redis(place: Place, number: int) -> Program:
    command = _with_own_share(place, "/usr/bin/redis-server", f"{place.etc}/redis-{number}.conf")
    return Program(f"redis-{number}", command, "redis")


def _with_own_share(place: Place, *command: str) -> tuple[str, ...]:
    return (*_OWN_SESSION, *command) if place.is_simulated else command


def _platform_programs(inventory: Inventory, host: Host, place: Place) -> Iterator[Program]:
    known = {"SAFEROUTE_ENV_FILE": f"{place.etc}/saferoute.env"}
    # The route engine's socket is local to each host. On a real host, systemd creates its folder
    # (see units.py).
    folder = place.data if place.is_simulated else ROUTING_FOLDER
    known["SAFEROUTE_ROUTING_SOCKET"] = f"{folder}/routing.sock"
    for process in inventory.processes_of(host):
        has_url = inventory.url and process.name != "routing"
        url = {"SAFEROUTE_PUBLIC_URL": str(inventory.url)} if has_url else {}
        yield Program(
            process.name,
            (place.python, "-m", *process.words),
            environment=known | url | process.environment,
            stop_s=20 if process.name in ("routing", "live-1", "worker-beat") else 30,
            directory=place.code,
            is_extra=process.is_extra,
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
