"""`saferoute ha`: set up a highly available cluster, on simulated or on real hosts."""

from dataclasses import replace
from pathlib import Path
from typing import Annotated

import typer
from rich.table import Table

from common.security import signing_keys
from common.system import edited_files
from ops.deployment.ha import cluster, files, identities, inventory, place, secrets, startup, units
from ops.deployment.ha.cluster import Cluster
from ops.shared import public_address
from ops.shared.console import Yes, confirm, print_table
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="A highly available cluster. It is simulated on this machine, with a network namespace "
    "for each of three hosts and two gateways, or made of real hosts: see deploy/README.md.",
    no_args_is_help=True,
)
_INVENTORY_HELP = "The TOML file that lists the cluster's hosts."
InventoryFile = Annotated[Path, typer.Option("--inventory", help=_INVENTORY_HELP)]
InventoryOfClone = Annotated[
    Path,
    # Show the default as a relative path, so that the generated command reference does not contain
    # a path of the machine that generated it.
    typer.Option("--inventory", help=_INVENTORY_HELP, show_default="deploy/ha/inventory.toml"),
]


@app.command()
def up(
    inventory_file: Annotated[
        Path | None,
        typer.Option(
            "--inventory",
            help=_INVENTORY_HELP,
            show_default="the last one, or else deploy/ha/inventory.toml",
        ),
    ] = None,
) -> None:
    """Start the simulated cluster.

    Run it again after a change of the inventory. It adds new hosts and processes, and drains and
    removes the stateless hosts that are no longer listed, while the cluster serves.
    """
    inventory_file = inventory_file or cluster.last_inventory()
    found = cluster.of(inventory_file)
    try:
        startup.up(found)
    finally:
        # A start that has failed halfway must be resumed with the same hosts.
        if (found.state / cluster.STARTED).exists():
            (found.state / cluster.SOURCE).write_text(str(inventory_file.absolute()))
    _show(found)


@app.command()
def down(inventory_file: InventoryOfClone = inventory.DEFAULT, yes: Yes = False) -> None:
    """Remove the simulated cluster with its data."""
    confirm("Remove the simulated cluster and delete its data?", yes)
    startup.down(cluster.of(inventory_file))


@app.command()
def status(inventory_file: InventoryOfClone = inventory.DEFAULT) -> None:
    """Show which programs run on each host, and exit with 1 if one is down."""
    if not _show(cluster.of(inventory_file).as_started()):
        raise typer.Exit(1)


@app.command()
def render(
    inventory_file: InventoryFile,
    out: Annotated[Path, typer.Option(help="A folder; only its owner may look into it.")],
    major: Annotated[int, typer.Option(help="Version of PostgreSQL on the hosts.")] = 15,
) -> None:
    """Write the configuration files for real hosts.

    Each host gets a tar file to unpack at `/`. Passwords and the key that signs access tokens are
    generated once and stored in the output folder, so never commit that folder. If you change the
    inventory, run the command again: it rewrites the tar files with the same passwords and key.
    """
    found = Cluster(inventory.read(inventory_file), out.absolute())
    out.mkdir(parents=True, exist_ok=True)
    out.chmod(0o700)
    there, passwords = place.real(major), secrets.known(out)
    secrets.refuse_untried_passphrase(out, there.etc / "pgbackrest.conf")
    if found.inventory.tls and (issued := identities.make(found.inventory, found.issued)):
        typer.echo(
            f"New certificates: {', '.join(issued)}. Programs that already run must load them: see "
            "docs/how-to/watch-the-alarm.md#certificates"
        )
    operator = replace(there, etc=found.state)
    files.write(files.render(found.inventory, None, operator, passwords, found.issued))
    if not signing_keys.read(out / "keys"):
        signing_keys.add(out / "keys")
    for host in found.inventory.everyone:
        content = files.render(
            found.inventory, host, there, passwords, found.issued, found.alarm_calls
        )
        content |= units.render(found.inventory, host, there)
        content[there.etc / "inventory.toml"] = place.File(edited_files.read_text(inventory_file))
        if host in found.inventory.serving:
            for key in (out / "keys").glob("*.jwk"):
                known = place.File(key.read_text(), "saferoute", 0o600)
                content[there.shared / "keys" / key.name] = known
        files.pack(content, out / f"{host.name}.tar")
        typer.echo(f"{out}/{host.name}.tar: {len(content)} files for {host.address}")
    typer.echo(
        f"{found.settings_file}: the settings for running `saferoute` commands on this cluster"
    )
    _show_budget(found.inventory)


@app.command()
def install(
    inventory_file: InventoryFile,
    out: Annotated[Path, typer.Option(help="The folder that `saferoute ha render` wrote.")],
) -> None:
    """Install the schema, the roles and Redis Cluster on running hosts.

    Run this on a machine in the hosts' network. It is safe to repeat. After an update, it applies
    the migrations.
    """
    found = Cluster(inventory.read(inventory_file), out.absolute())
    if not found.settings_file.exists():
        raise OperatorError(f"{out} has no saferoute.env. Run `saferoute ha render` first.")
    startup.finish(found)


def _show_budget(known: inventory.Inventory) -> None:
    budget = known.budget
    typer.echo(
        f"Each API process and live gateway has a pool of {budget.pool(inventory.POOL)}. The "
        f"cluster needs at least {budget.needed()} of PostgreSQL's {budget.max_connections} "
        "connections."
    )


def _show(found: Cluster) -> bool:
    """Print the state of the cluster, and return whether all its programs run."""
    table, is_whole = Table("host", "address", "programs", "down", box=None), True
    for host in found.inventory.everyone:
        supervisor = found.supervisor(host)
        there = supervisor.processes() if supervisor.runs else []
        running = [process.name for process in there if process.runs]
        missing = [each.name for each in found.programs(host) if each.name not in running]
        table.add_row(host.name, str(host.address), " ".join(running), " ".join(missing))
        is_whole &= not missing
    print_table(table)
    _show_budget(found.inventory)
    typer.echo(
        f"The public address is {found.url}. Settings and passwords are in "
        f"{found.state}/saferoute.env"
    )
    primary = found.patroni.primary() if found.is_up else None
    if primary:
        cluster.use(found)
        if sentence := public_address.warning((primary.host, primary.port)):
            typer.echo(sentence)
    if found.inventory.tls and found.issued.exists():
        days = identities.days_left(found.inventory, found.issued)
        typer.echo(
            f"The certificates are valid for {days} days. `saferoute ha up` renews them in their "
            "last 30 days."
        )
    return is_whole
