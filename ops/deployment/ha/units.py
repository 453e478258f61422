"""System configuration for real hosts: systemd units, folders, users and the watchdog."""

from dataclasses import dataclass
from pathlib import Path

from common.system.paths import FILES
from common.system.priority import URGENT
from ops.deployment.ha.files import TEMPLATES, folders, text
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.place import File, Place
from ops.deployment.ha.programs import ROUTING_FOLDER, programs
from ops.servers.supervision import Program

SYSTEM = Path("/etc/systemd/system")
_TARGET = """\
# All that Safe Route runs on this host: systemctl enable --now saferoute.target
[Unit]
Description=Safe Route
Documentation=file:///opt/saferoute/deploy/README.md
# Do not make `systemctl start` and the boot wait for the workers, which wait for PostgreSQL.
DefaultDependencies=no
Wants={}

[Install]
WantedBy=multi-user.target
"""
# Load the kernel's software watchdog, which resets the host if Patroni hangs. A host with a
# hardware watchdog does not need this module.
_WATCHDOG_MODULE = "softdog\n"
_REPOSITORY = "EnvironmentFile=-/etc/saferoute/repository.env"
"""A line for a systemd unit. It loads pgBackRest's options for a remote backup repository from
`repository.env`, if that file exists.
"""
_WEIGHT = "CPUWeight=2800"
"""The same share as the lane's niceness, which does not count between control groups."""
_WATCHDOG_RULE = 'KERNEL=="watchdog", OWNER="postgres", GROUP="postgres", MODE="0600"\n'


@dataclass(frozen=True)
class Needs:
    """The systemd unit options that differ from one program to another."""

    kind: str = "exec"
    """The unit's `Type=` option. With `notify`, the program tells systemd when it is ready."""
    after: tuple[str, ...] = ()
    """The unit's `After=` option: the units that systemd starts before this one, if it starts both.
    """
    writes: tuple[str, ...] = ()
    """The folders that the program may write to. A leading `-` marks an optional folder."""
    reloads: bool = False
    """Whether the program reloads its configuration on SIGHUP."""
    capabilities: tuple[str, ...] = ()
    families: tuple[str, ...] = ()
    """Socket address families allowed in addition to IP and Unix."""
    devices: tuple[str, ...] = ()
    lines: tuple[str, ...] = ()


def needs(program: Program, place: Place) -> Needs:
    """Return the permissions and settings of a program's unit."""
    data = f"{place.data}/{program.name}"
    # Kill etcd and Patroni last when memory runs out, because everything depends on them.
    killed_last = "OOMScoreAdjust=-900"
    match program.group:
        case "etcd":
            return Needs("notify", writes=(data,), lines=(killed_last,))
        case "redis":
            return Needs(writes=(data,))
        case "patroni":
            return Needs(
                after=("saferoute-etcd.service",),
                writes=(data, "-/var/lib/pgbackrest", "-/var/log/pgbackrest"),
                reloads=True,
                devices=("/dev/watchdog",),
                # KillMode=process keeps PostgreSQL running if Patroni crashes. The restarted
                # Patroni then adopts it.
                lines=(
                    "KillMode=process",
                    killed_last,
                    _REPOSITORY,
                ),
            )
        case "guard":
            return Needs(after=("saferoute-patroni.service",))
        case "backup":
            return Needs(
                after=("saferoute-patroni.service",),
                writes=(f"{place.data}/patroni", f"-{place.backups}"),
                lines=(
                    f"EnvironmentFile={place.etc}/backup.env",
                    _REPOSITORY,
                    "IOSchedulingClass=idle",
                ),
            )
        case "routing":
            # Kill the route engine first when memory runs out: PostgreSQL can route without it.
            lines = (
                f"RuntimeDirectory={Path(ROUTING_FOLDER).name}",
                "OOMScoreAdjust=500",
                "OOMPolicy=continue",
            )
            return Needs(after=("saferoute-patroni.service",), lines=lines)
        case "sos":
            return Needs(
                after=("saferoute-patroni.service",), lines=(f"LimitNICE={URGENT}", _WEIGHT)
            )
        case "worker":
            return Needs("notify", ("saferoute-patroni.service",), (str(place.shared),))
        case "nginx":
            bind = ("CAP_NET_BIND_SERVICE",)
            return Needs(writes=(data, str(place.logs)), reloads=True, capabilities=bind)
        case "haproxy":
            return Needs(writes=(data,))
        case "keepalived":
            return Needs(
                after=("saferoute-nginx.service",),
                writes=(str(place.data), "/run"),
                reloads=True,
                capabilities=(
                    *("CAP_NET_ADMIN", "CAP_NET_RAW", "CAP_NET_BROADCAST", "CAP_SETUID"),
                    *("CAP_SETGID", "CAP_KILL"),
                ),
                families=("AF_NETLINK", "AF_PACKET"),
            )
    return Needs(after=("saferoute-patroni.service", "saferoute-redis-1.service"))


def render(inventory: Inventory, host: Host, place: Place) -> dict[Path, File]:
    """Return the system files that make a Debian machine a member of the cluster."""
    units = {}
    for program in programs(inventory, host, place):
        values = {"program": program, "place": place, "needs": needs(program, place)}
        values["environment"] = {
            key: value
            for key, value in program.environment.items()
            # Do not pass SAFEROUTE_ENV_FILE to the program, because only root can read the file
            # that it names. systemd reads that file instead, and passes its contents as environment
            # variables.
            if key != "SAFEROUTE_ENV_FILE"
        }
        unit = File(text("unit.service.j2", values))
        units[SYSTEM / f"saferoute-{program.name}.service"] = unit
    wanted = " ".join(path.name for path in units)
    firewall = text("firewall.nft.j2", {"inventory": inventory, "host": host})
    found = {
        **units,
        SYSTEM / "saferoute.target": File(_TARGET.format(wanted)),
        place.etc / "firewall.nft": File(firewall),
        Path("/etc/tmpfiles.d/saferoute.conf"): File(_folders(inventory, host, place)),
        Path("/etc/sysusers.d/saferoute.conf"): File(f'u saferoute - "Safe Route" {place.data}\n'),
    }
    if host in inventory.gateways:
        silence = (TEMPLATES / "gateway.sysctl.conf").read_text()
        found[Path("/etc/sysctl.d/60-saferoute.conf")] = File(silence)
    if host in inventory.hosts:
        found[Path("/etc/modules-load.d/saferoute.conf")] = File(_WATCHDOG_MODULE)
        for name in ("saferoute-backup.service", "saferoute-backup.timer"):
            found[SYSTEM / name] = File((FILES / "deploy" / "systemd" / name).read_text())
        found[Path("/etc/udev/rules.d/60-saferoute.rules")] = File(_WATCHDOG_RULE)
    return found


def _folders(inventory: Inventory, host: Host, place: Place) -> str:
    """Return the systemd-tmpfiles configuration that creates a host's folders."""
    found = folders(inventory, host, place)
    if host in inventory.serving:
        found |= {place.shared: "saferoute", place.shared / "keys": "saferoute"}
    lines = [
        f"d {path} {'0755' if owner == 'root' else '0700'} {owner} {owner} -"
        for path, owner in found.items()
    ]
    return "\n".join([*lines, ""])
