"""Write a forecast as a cluster's inventory, or as the settings of one machine."""

import math
from collections.abc import Mapping
from dataclasses import asdict
from string import ascii_lowercase

import numpy as np

from ops.deployment.ha import inventory
from ops.deployment.ha.inventory import Host, Inventory, Stateless
from ops.plan import cpu_speed, formulas
from ops.plan.forecast_options import ForecastOptions
from ops.plan.model import Model
from ops.servers import nodes, postgres
from ops.servers.counts import LEAST_POOL, MOST, Budget, Counts
from ops.shared.errors import OperatorError

COMPONENT = "deployment"
"""The component of the quantities that spread the load over machines."""
_PERCENTILE = 90
_DATABASE_ADDRESSES, _STATELESS_ADDRESSES = (*range(11, 20), *range(23, 31)), range(31, 255)
"""The numbers of the addresses that hosts get in the default inventory's network."""

Sizes = Mapping[str, int]


def written(model: Model, options: ForecastOptions) -> str:
    """Return the file's text. Raises OperatorError if the shape cannot run so many processes."""
    shape = options.shape_of(model)
    model = model.in_shape(shape)
    values = _values(model, options)
    sizes = {name: math.ceil(value) for name, value in values.items()}
    lines = [
        f"# {options.tier} users, {options.scenario}, shape {shape.shape}: for the load's p90."
    ]
    lines += [
        f"# Beyond the limit {limit.quantity}: {limit.meaning} {limit.remedy}"
        for limit in model.limits
        # The counts below are the remedy for default_sockets_share.
        if values[limit.quantity] > limit.most and limit.quantity != "default_sockets_share"
    ]
    sockets = sizes["live_connections"]
    lines.append(f"# It assumes that SAFEROUTE_LIVE_CONNECTIONS is at least {sockets}.")
    if shape.shape == "one-server":
        lines.append(f"# {cpu_speed.describe(model)}")
    if sizes["hosts"] > 1:
        return "\n".join([*lines, *_cluster(sizes)])
    return "\n".join([*lines, *_machine(sizes, is_managed=shape.shape == "managed")])


def _values(model: Model, options: ForecastOptions) -> dict[str, float]:
    """Take a percentile of the load, and then spread that load over machines.

    Separate percentiles of the hosts and of each host's processes would not fit together.
    """
    with np.errstate(all="ignore"):
        found = options.forecast(model)
        known = {
            name: np.array(found.share(name, _PERCENTILE if name in model.quantities else 50))
            for name in found.values
        }
        for name, each in model.quantities.items():
            if each.component == COMPONENT:
                known[name] = formulas.value(each.formula, known)
    for name, value in known.items():
        if not np.isfinite(value):
            raise OperatorError(f"the forecast of {name} divides by zero: check --set")
    return {name: float(value) for name, value in known.items()}


def _counts(sizes: Sizes, machine: str) -> Counts:
    given = {kind: sizes[f"{machine}_{kind}"] for kind in ("api", "live", "alarm_workers")}
    if max(given.values()) > MOST:
        raise OperatorError(
            f"one machine would need {Counts(**given)}, but runs at most {MOST} processes of a "
            "kind: choose --shape cluster"
        )
    return Counts(**given)


def _machine(sizes: Sizes, *, is_managed: bool) -> list[str]:
    counts = _counts(sizes, "host")
    budget = Budget([counts], 1, int(nodes.OPTIONS["max_connections"]))
    lines = [
        f"# The machine needs {sizes['host_cores']} cores, {sizes['host_memory_gb']} GB of memory "
        f"and {sizes['host_disk_gb']} GB of disk.",
        f"SAFEROUTE_PROCESSES='{counts}'",
    ]
    if is_managed:
        connections = Budget([counts], 1, budget.advised).connections(2 * LEAST_POOL)
        lines += [
            f"SAFEROUTE_API_PROCESSES={budget.processes}",
            f"SAFEROUTE_DATABASE_CONNECTIONS={connections}",
            f"# PostgreSQL needs {sizes['database_server_cores']} cores, {sizes['storage_gb']} GB "
            f"of disk and `max_connections = {budget.advised}`.",
        ]
    elif budget.advised > budget.max_connections:
        lines.append(f"# Set `max_connections = {budget.advised}` in {postgres.OWN_SETTINGS}.")
    return lines


def _inventory(sizes: Sizes) -> Inventory:
    """Return the default inventory with the forecast's hosts and processes."""
    usual = inventory.read(inventory.DEFAULT)
    databases, others = sizes["hosts"], sizes["stateless_hosts"]
    if databases > len(_DATABASE_ADDRESSES) or others > len(_STATELESS_ADDRESSES):
        raise OperatorError(
            f"this load needs {databases} database hosts and {others} stateless hosts, which is "
            "more than this command lays out: see `saferoute plan limits`"
        )
    hosts = tuple(
        Host(name=ascii_lowercase[n], address=usual.network[_DATABASE_ADDRESSES[n]])
        for n in range(databases)
    )
    stateless = Stateless(
        hosts=tuple(
            Host(name=f"s{n + 1}", address=usual.network[_STATELESS_ADDRESSES[n]])
            for n in range(others)
        ),
        processes=asdict(_counts(sizes, "stateless")),
    )
    processes = asdict(_counts(sizes, "host"))
    return usual.model_copy(update={"hosts": hosts, "stateless": stateless, "processes": processes})


def _cluster(sizes: Sizes) -> list[str]:
    cluster = _inventory(sizes)
    connections = max(cluster.budget.advised, inventory.MAX_CONNECTIONS)
    lines = [
        "# The other hosts carry that load if any one is lost.",
        "# The addresses are those of simulated hosts. For real ones, see deploy/README.md.",
        *(f'{key} = "{getattr(cluster, key)}"' for key in ("name", "network", "public")),
        f'analysts = "{cluster.hosts[-1].name}"',
        *(f"{key} = {sizes[f'host_{key}']}" for key in ("cores", "memory_gb", "disk_gb")),
        *_table("hosts", _addresses(cluster.hosts)),
        *_table("processes", cluster.processes),
    ]
    if cluster.stateless.hosts:
        size = {key: sizes[f"stateless_{key}"] for key in ("cores", "memory_gb")}
        lines += _table("stateless", size)
        lines += _table("stateless.hosts", _addresses(cluster.stateless.hosts))
        lines += _table("stateless.processes", cluster.stateless.processes)
    return [
        *lines,
        *_table("gateways", _addresses(cluster.gateways)),
        f"# Each gateway needs {sizes['nginx_workers']} cores.",
        *_table("postgresql", {"max_connections": connections}),
    ]


def _addresses(hosts: tuple[Host, ...]) -> dict[str, str]:
    return {host.name: f'"{host.address}"' for host in hosts}


def _table(name: str, values: Mapping[str, object]) -> list[str]:
    return ["", f"[{name}]", *(f"{key} = {value}" for key, value in values.items())]
