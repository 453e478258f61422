"""`saferoute roll`: restart the processes of the selected installation without downtime."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated

import typer
from rich.console import Console

from common import languages
from common.settings import environment_file
from ops.database.schema import language_rows
from ops.deployment import target
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import inventory, members
from ops.deployment.ha.startup import held
from ops.deployment.local import environment, services
from ops.deployment.local.profile import find_profile
from ops.servers import roll as rolling
from ops.servers.roll import Kind, Member
from ops.shared import settings_file
from ops.shared.errors import OperatorError

_progress = Console(stderr=True, highlight=False, soft_wrap=True)


def roll(
    only: Annotated[Kind | None, typer.Option(help="Only processes of this kind.")] = None,
) -> None:
    """Restart the running processes one after another.

    Use it after a new release or a changed setting, to replace the API, live gateways and workers
    without downtime. In the local profile and the simulated cluster it replaces all of them. On a
    real host it replaces only that host's processes.

    Each process finishes its requests before it exits. The command waits until the replacement is
    ready before it restarts the next process. If a replacement does not become ready, the command
    stops, and the remaining processes keep running.
    """
    language_rows.scripts(languages.FOLDER)  # A process cannot start with a mistake in these files.
    settings_file.refuse_to_apply_faults()
    with _locked_members() as (found, others):
        wanted = [member for member in found if only in (None, member.kind)]
        rolling.roll(wanted, lambda text: _progress.print(f"[green]✓[/] {text}"), others)


@contextmanager
def _locked_members() -> Iterator[tuple[list[Member], list[Member]]]:
    """Yield two lists: the processes to restart, and the equivalent processes on other hosts.

    The second list is empty unless this machine is a host of a real cluster. A local installation
    or a simulated cluster is locked against other commands until the `with` block ends.
    """
    platform = target.current()
    match platform.kind:
        case target.Kind.HOST:
            yield members.of_this_host(inventory.read(target.INVENTORY))
        case target.Kind.CLUSTER:
            simulated = clusters.simulated()
            if not simulated.is_up:
                raise OperatorError(
                    "The simulated cluster is not running. Start it with `make ha-up`."
                )
            for host in simulated.inventory.serving:
                if not simulated.supervisor(host).runs:
                    raise OperatorError(
                        f"The host {host.name} is down, so nothing was restarted. Start it with "
                        "`make ha-up`, or remove it from the inventory."
                    )
            with held(simulated):
                yield members.of_cluster(simulated), []
        case target.Kind.LOCAL | target.Kind.SERVER:
            profile = find_profile()
            with profile.lock():
                if not profile.supervisor.runs:
                    raise OperatorError(
                        "The local installation is not running. Start it with `saferoute stack up`."
                    )
                yield services.members(profile), []
                environment.remember(environment_file())
        case None:
            raise OperatorError(
                f"No process on this machine belongs to {platform}. Run `saferoute roll` on each "
                "of its hosts, or `saferoute stack up` for a local installation."
            )
