"""`saferoute replicas`: show replication status, add or remove a replica, or switch over."""

from typing import Annotated

import typer

from common.settings import settings
from common.settings.addresses import host_and_port
from ops.deployment.ha import replicas as members
from ops.deployment.local import replicas as local_replicas
from ops.servers import replica_status
from ops.shared import console, public_address
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="Manage the PostgreSQL servers. Show their replication status, add or remove a "
    "replica, or switch the primary.",
    no_args_is_help=True,
)


@app.command()
def status(as_json: console.AsJson = False) -> None:
    """Show the replication status of each server.

    The output gives each server's lag and problems, with advice. A server is red if reads or writes
    are affected, or would be if the primary failed now. For monitoring, the exit code is 0 if no
    server is red, 1 if any is, and 2 if the check itself failed.

    The column "unflushed" is the data that a failure of the primary would lose, unless commits are
    synchronous. "Late" is how long a write takes to become visible on that server. "WAL kept" is
    the WAL that the primary retains for that server. The views ops.replication_health and
    ops.replay_health document each column.
    """
    found = replica_status.poll(names())
    if _is_managed():
        members.judge(found)
    if as_json:
        console.show([seen.facts for seen in found], as_json)
    else:
        console.show([seen.brief for seen in found], as_json)
        for seen in found:
            if seen.is_changing:
                typer.echo(f"{seen.name}: A command is adding, starting or removing it.")
            for sentence in seen.problems:
                typer.echo(f"{seen.name}: {sentence}")
        answers = next((seen.address for seen in found if seen.role != "gone"), None)
        if answers and (warning := public_address.warning(host_and_port(answers))):
            typer.echo(warning)
    if any(seen.state == "red" for seen in found):
        raise typer.Exit(1)


@app.command()
def add(
    name: Annotated[
        str | None, typer.Argument(help="With Patroni: the member to bring back.")
    ] = None,
    port: Annotated[
        int | None,
        typer.Option(help="In the local profile: its port. Default: the next free one."),
    ] = None,
    yes: console.Yes = False,
) -> None:
    """Add a replica, or bring one back.

    In the local profile, the command copies the primary and lets the API read from the copy. If an
    earlier `add` was interrupted, it completes that one instead.

    In a Patroni cluster, it starts a member that was removed, or rebuilds a broken member from a
    new copy of the primary. To add a host, change the inventory: see deploy/README.md.
    """
    if _is_managed():
        if name is None or port is not None:
            raise OperatorError("In a cluster, name the member to add, and omit --port.")
        typer.echo(members.add(name, lambda question: console.confirm(question, yes)))
        return
    if name is not None:
        raise OperatorError("A local installation names its replicas automatically. Omit the name.")
    profile = local_replicas.running()
    with profile.lock():
        made = local_replicas.add(profile, port)
    typer.echo(f"{made} now replicates from the primary, and the API reads from it.")


@app.command()
def remove(
    name: Annotated[str, typer.Argument(help="Its name, as `saferoute replicas status` says.")],
    yes: console.Yes = False,
) -> None:
    """Remove a replica.

    It stops serving reads, and the primary stops retaining WAL for it. You cannot remove the
    primary, the last replica or a synchronous standby. In the local profile its data are deleted.
    With Patroni they stay on its host, and `add` brings it back.

    On one machine, it also drops an unused replication slot that belongs to none of the servers.
    """
    if _is_managed():
        members.refuse_to_remove(name)
        console.confirm(f"Take {name} out of the cluster?", yes)
        typer.echo(members.remove(name))
        return
    profile = local_replicas.running()
    if local_replicas.is_leftover(profile, name):
        console.confirm(f"Delete the remaining files of {name}?", yes)
        with profile.lock():
            local_replicas.finish_removal(profile, name)
        typer.echo(f"{name} was already removed. Its remaining files are now deleted too.")
        return
    if local_replicas.is_orphaned_slot(profile, name):
        console.confirm(
            f"Drop the slot {name}? A standby that still needs it must be rebuilt.", yes
        )
        local_replicas.drop_slot(profile, name)
        typer.echo(f"Dropped the replication slot {name}.")
        return
    node = local_replicas.find(profile, name)
    local_replicas.refuse_to_remove(profile, node)
    console.confirm(f"Remove {name} and delete {node.server.data}?", yes)
    with profile.lock():
        local_replicas.remove(profile, node)
    typer.echo(f"Removed the replica {name}.")


@app.command()
def switchover(
    to: Annotated[
        str | None,
        typer.Option(help="The next primary; if not given, the replica that is least behind."),
    ] = None,
    yes: console.Yes = False,
) -> None:
    """Make a replica the primary.

    No data are lost, and the old primary becomes a replica of the new one. Writes pause for a few
    seconds, while reads continue. If the command is interrupted, run it again.
    """
    if _is_managed():
        leader, next_one = members.candidate(to)
        console.confirm(
            f"Make {next_one or 'another member'} the primary instead of {leader}?", yes
        )
        typer.echo(members.switch_over(leader, next_one))
        return
    profile = local_replicas.running()
    if local_replicas.is_interrupted(profile):
        with profile.lock():
            target = local_replicas.finish_switchover(profile)
        typer.echo(f"{target.name} is the primary.")
        return
    target = local_replicas.candidate(profile, to)
    console.confirm(f"Make {target.name} the primary instead of {profile.primary.name}?", yes)
    with profile.lock():
        seconds = local_replicas.switch_over(profile, target)
    typer.echo(f"{target.name} is the primary. Writes were interrupted for {seconds:.1f} s.")


def names() -> dict[str, str]:
    """Map each server's `host:port` to its name. Raises OperatorError for your own database."""
    return members.names() if _is_managed() else local_replicas.names()


def _is_managed() -> bool:
    """Return whether Patroni manages the servers."""
    return settings().patroni_port is not None
