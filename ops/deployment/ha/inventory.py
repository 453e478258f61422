"""The inventory: a TOML file that lists a cluster's hosts."""

import re
from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path
from typing import Annotated, Self

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    Field,
    StrictInt,
    ValidationError,
    model_validator,
)

from common.settings import Settings, addresses
from common.system import edited_files
from common.system.paths import FILES
from ops.servers.counts import Budget, Counts, fitting
from ops.servers.nginx import is_usable_proxy
from ops.servers.processes import Ports, Process, on_ports
from ops.servers.sizing import Machine
from ops.shared.errors import OperatorError

DEFAULT = FILES / "deploy" / "ha" / "inventory.toml"
Name = Annotated[str, Field(pattern=r"^[a-z][a-z0-9]{0,5}$")]
"""A host's name. It is short because it becomes part of a network interface's name."""
OwnSettings = dict[
    Annotated[str, Field(pattern=r"^[a-z][a-z0-9_.-]*$")],
    Annotated[str, Field(pattern=r'^[^"\\\n]*$', coerce_numbers_to_str=True)],
]

ETCD_PORT, ETCD_PEER_PORT = addresses.ETCD_PORT, 2380
PATRONI_PORT, ANALYSTS_PATRONI_PORT = 8008, 8009
POSTGRES_PORT, REPLICAS_PORT, ANALYSTS_PORT = 15432, 15433, 15434
"""HAProxy on the gateways listens on all three ports. On the hosts, PostgreSQL listens on
POSTGRES_PORT, and the analysts' standby on ANALYSTS_PORT.
"""
REDIS_PORTS = (16379, 16380)
API_PORT, LIVE_PORT = 18010, 18020
API_ADMIN_PORT, WORKER_METRICS_PORT = 18090, 18094
ROUTING_METRICS_PORT = 18096
HAPROXY_STATISTICS_PORT = 8404
NGINX_STATUS_PORT = 8405
_PORTS = Ports(API_PORT, LIVE_PORT, API_ADMIN_PORT, ROUTING_METRICS_PORT)
MAX_CONNECTIONS = 300
"""PostgreSQL's default limit. It is generous, because raising it restarts every server."""
POOL = 11
"""The connections of each API process and live gateway, if PostgreSQL has room for them."""
_BESIDE_DATABASES = ("worker-bulk", "worker-beat")
"""The programs that need the folder of archives, or of which more would do no more work."""


class Host(BaseModel, frozen=True):
    """A machine's name and its address in the cluster's network."""

    name: Name
    address: IPv4Address

    def at(self, port: int) -> str:
        """Return `address:port` for this host."""
        return f"{self.address}:{port}"


def _named(given: object) -> object:
    if isinstance(given, dict):
        return [{"name": name, "address": address} for name, address in given.items()]
    return given


def _possible(given: dict[str, int]) -> dict[str, int]:
    Counts().overruled(given)
    return given


def _proxy(given: str) -> str:
    if not is_usable_proxy(given):
        raise ValueError("write the IP address or network of your proxy, such as 10.0.0.0/24")
    return given


Hosts = Annotated[tuple[Host, ...], BeforeValidator(_named)]
OwnCounts = Annotated[dict[str, StrictInt], AfterValidator(_possible)]


class Stateless(BaseModel, frozen=True, extra="forbid"):
    """The hosts that store nothing, and run only the API, live gateways, routing and workers."""

    hosts: Hosts = ()
    cores: int = Field(default=2, ge=1)
    """The cores of the smallest of them."""
    memory_gb: float = Field(default=4, ge=1, le=100_000)
    processes: OwnCounts = {}
    """The operator's counts for each of them, which override those that fit their size."""


class Inventory(BaseModel, frozen=True, extra="forbid"):
    """The contents of an inventory file: a cluster's network, hosts, gateways and TLS options."""

    name: str = Field(pattern=r"^[a-z][a-z0-9]{0,11}$")
    """The cluster's name in Patroni. It also prefixes the network namespaces of simulated hosts."""
    network: IPv4Network
    """The cluster's network. Only addresses in it may connect to the internal services."""
    interface: str = Field(default="eth0", pattern=r"^[a-z][a-z0-9.-]{0,14}$")
    """The network interface to which a gateway assigns the virtual IP address `public`."""
    public: IPv4Address
    """The virtual IP address that clients connect to. One gateway holds it at a time."""
    url: Annotated[str | None, Settings.model_fields["public_url"]] = None
    """The value of SAFEROUTE_PUBLIC_URL on every host, such as https://walks.example. It is None if
    the cluster has no domain name.
    """
    hosts: Hosts
    """The hosts that run etcd, PostgreSQL, Redis, the API, the live gateway and the workers."""
    stateless: Stateless = Stateless()
    gateways: Hosts
    """The two hosts that run nginx, HAProxy and keepalived."""
    analysts: Name | None = None
    """The name of the host that also runs the read-only standby for analysts, if there is one."""
    tls: bool = False
    """Whether to encrypt all traffic between hosts, with the cluster's own certificates."""
    certificate: Path | None = None
    """The folder on each gateway that holds the certificate which nginx presents to clients.

    Its files are `fullchain.pem` and `privkey.pem`, and the user www-data must be able to read
    both. If this is unset and `tls` is on, nginx presents the certificate that the cluster's
    private authority issued.
    """
    trusted_proxies: tuple[Annotated[str, AfterValidator(_proxy)], ...] = ()
    """The proxies in front of the gateways, whose X-Forwarded-For names the client."""
    memory_gb: float = Field(default=4, ge=2, le=100_000)
    """The memory of the smallest host, for which PostgreSQL and Redis are sized."""
    cores: int = Field(default=2, ge=1)
    """The cores of the smallest host."""
    processes: OwnCounts = {}
    """The operator's counts for each host, which override those that fit its size."""
    disk_gb: float = Field(default=40, ge=2, le=10_000_000)
    """The size of the smallest host's data disk, which limits the WAL."""
    postgresql: OwnSettings = {}
    """The operator's own PostgreSQL settings, which override the generated ones."""
    redis: OwnSettings = {}
    """The operator's own Redis settings, which override the generated ones."""

    @model_validator(mode="after")
    def _consistent(self) -> Self:
        if len(self.hosts) < 3 or len(self.hosts) % 2 == 0:
            raise ValueError(
                "hosts: list three or a larger odd number, because a failover needs a majority"
            )
        if len(self.gateways) != 2:
            raise ValueError("gateways: list two, so that one can take over if the other fails")
        names = [host.name for host in self.everyone]
        taken = [self.public, *(host.address for host in self.everyone)]
        if len(set(names)) < len(names) or len(set(taken)) < len(taken):
            raise ValueError("a name or an address is given twice: give each host its own")
        strangers = [str(address) for address in taken if address not in self.network]
        if strangers:
            raise ValueError(
                f"{', '.join(strangers)}: not in the network {self.network}. Correct the address "
                "or `network`."
            )
        if self.analysts is not None and self.analysts not in [host.name for host in self.hosts]:
            raise ValueError(
                f"analysts: {self.analysts} is not a listed host. Use a name from `hosts`."
            )
        if not re.fullmatch("[0-9]{1,6}", self.postgresql.get("max_connections", "0")):
            raise ValueError("postgresql.max_connections: write a whole number")
        return self

    @property
    def everyone(self) -> tuple[Host, ...]:
        """All hosts, followed by the gateways."""
        return (*self.serving, *self.gateways)

    @property
    def serving(self) -> tuple[Host, ...]:
        """The hosts that run the platform's own processes, with or without a database."""
        return (*self.hosts, *self.stateless.hosts)

    def counts(self, host: Host) -> Counts:
        """Return how many processes of each kind a host runs."""
        size = self if host in self.hosts else self.stateless
        found = fitting(size.cores, int(size.memory_gb * 1024), has_database=size is self)
        return found.overruled(size.processes)

    def processes_of(self, *hosts: Host) -> list[Process]:
        """Return the platform's own processes on these hosts, each host's in start order."""
        return [
            replace(each, host=str(host.address))
            for host in hosts
            for each in on_ports(_PORTS, self.counts(host), Counts())
            if host in self.hosts or each.name not in _BESIDE_DATABASES
        ]

    @property
    def is_scaled(self) -> bool:
        """Whether the cluster runs more than one process of each kind on each database host."""
        return bool(self.stateless.hosts) or self.counts(self.hosts[0]) != Counts()

    @property
    def budget(self) -> Budget:
        """The connections of all hosts.

        One host counts twice, because it can restart before PostgreSQL has noticed its death.
        """
        counts = [self.counts(host) for host in self.serving]
        most = int(self.postgresql.get("max_connections", MAX_CONNECTIONS))
        return Budget(counts, len(self.hosts), most, max(each.sharing for each in counts))

    @property
    def machine(self) -> Machine:
        """The size of a host."""
        return Machine(int(self.memory_gb * 1024), int(self.disk_gb * 1024))

    @property
    def scheme(self) -> str:
        """The URL scheme of the public address."""
        return "https" if self.tls or self.certificate else "http"

    @property
    def router(self) -> IPv4Address:
        """The network's first address, which a simulated cluster gives to its bridge."""
        return self.network[1]

    def host(self, name: str) -> Host:
        """Return the host or gateway with this name. Raise OperatorError if there is none."""
        for host in self.everyone:
            if host.name == name:
                return host
        known = ", ".join(host.name for host in self.everyone)
        raise OperatorError(f"The inventory has no host {name}. Choose one of {known}.")


def read(path: Path) -> Inventory:
    """Read an inventory file. Raise OperatorError if it is invalid."""
    try:
        found = Inventory.model_validate(edited_files.read_toml(path))
    except OSError as error:
        raise OperatorError(
            f"The inventory {path} cannot be read: {error.strerror}. Check --inventory."
        ) from error
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(str(part) for part in first["loc"])
        said = first["msg"].removeprefix("Value error, ")
        raise OperatorError(
            f"The inventory {path} is invalid (deploy/ha/inventory.toml is an example): "
            f"{f'{where}: ' if where else ''}{said}"
        ) from error
    except ValueError as error:
        raise OperatorError(f"The inventory {path} is not valid TOML: {error}") from error
    if found.is_scaled:
        found.budget.check(f"under [postgresql] in {path}")
    return found
