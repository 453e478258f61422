"""`saferoute run`: run one service or all services in the foreground, for containers
and systemd.
"""

import os
import sys
from dataclasses import replace
from enum import StrEnum
from typing import Annotated, NoReturn

import typer

from common.providers import providers_file
from common.settings import environment_file, settings
from ops.database.backups.destination import Destination
from ops.deployment import stack_command as stack
from ops.deployment.local import (
    environment,
    foreground,
    public,
    scaling,
    service,
    services,
    startup,
)
from ops.deployment.local.profile import (
    GATEWAY_HOST,
    Profile,
    find_profile,
    gateway_of,
    open_profile,
)
from ops.servers.processes import processes
from ops.shared import settings_file
from ops.shared.errors import OperatorError


class Program(StrEnum):
    """The programs that `run` accepts."""

    API = "api"
    SOS = "sos"
    LIVE = "live"
    ROUTING = "routing"
    WORKER = "worker"
    ALL = "all"


class Queue(StrEnum):
    """The worker queues, and the scheduler `beat`."""

    ALARM = "alarm"
    DEFAULT = "default"
    BULK = "bulk"
    BEAT = "beat"


def run(
    program: Annotated[
        Program, typer.Argument(help="The program. `sos` is the API process for alarms.")
    ],
    queue: Annotated[Queue | None, typer.Argument(help="For `worker`: its queue.")] = None,
    listen: Annotated[
        str | None,
        typer.Option(metavar="ADDRESS", help="The IPv4 address to listen on, such as 0.0.0.0."),
    ] = None,
    behind_proxy: Annotated[
        str | None,
        typer.Option(
            metavar="ADDRESS",
            help="For `all` on your own database: the proxies whose X-Forwarded-For names the "
            "client, as addresses or networks with commas.",
        ),
    ] = None,
) -> None:
    """Run one program, or all, in the foreground until SIGTERM.

    If the settings were written by `saferoute install`, `all` runs the API, the live gateway, the
    route engine, the workers and nginx, and uses your own PostgreSQL and Redis. Otherwise `all`
    runs the whole local profile, including PostgreSQL and Redis.
    """
    if (program is Program.WORKER) != (queue is not None):
        raise OperatorError(
            f"`saferoute run worker` needs a queue ({', '.join(Queue)}). The other programs take "
            "none."
        )
    if program is not Program.ALL:
        if behind_proxy:
            raise OperatorError(
                "--behind-proxy works only with `run all`. For one program, set "
                "SAFEROUTE_TRUSTED_PROXIES instead."
            )
        if listen:
            address = public.checked_address(listen)
            os.environ.update(SAFEROUTE_API_HOST=address, SAFEROUTE_LIVE_HOST=address)
        words = {Program.LIVE: ["api.live"], Program.SOS: ["api", "sos"]}.get(
            program, [program.value]
        )
        # Without -P, a package such as `api` in the working directory would shadow ours.
        command = [sys.executable, "-P", "-m", *words, *([queue.value] if queue else [])]
        os.execv(command[0], command)  # noqa: S606
    settings_file.show_faults(err=True)
    known = environment.read(environment_file())
    if listen:
        known[GATEWAY_HOST] = public.checked_address(listen)
    if "SAFEROUTE_SERVERS" not in known and settings().authenticator_password is not None:
        _run_programs(known.get(GATEWAY_HOST), behind_proxy)
    if behind_proxy:
        raise OperatorError(
            "This installation was created by `stack up`. Set its proxy with `saferoute stack up "
            "--behind-proxy`."
        )
    _run_profile(known.get(GATEWAY_HOST))


def _run_profile(listen: str | None) -> NoReturn:
    service.continue_as_user()
    file = environment_file()
    # Set the settings file explicitly, so that `stack up` does not select another installation on
    # this machine.
    os.environ["SAFEROUTE_ENV_FILE"] = str(file)
    profile = open_profile(must_start=True)
    if listen and listen != environment.read(file).get(GATEWAY_HOST):
        settings_file.refuse_faults(file)
        environment.write(file, {**environment.read(file), GATEWAY_HOST: listen})
        profile = open_profile(must_start=True)
    foreground.serve(profile, profile.variables, _start_profile)


def _start_profile() -> None:
    startup.boot()
    # A service is installed and updated by the operator's `stack up`, which refuses bad settings.
    is_new = not find_profile().primary.server.exists
    if not service.is_meant() and (is_new or not providers_file.all_faults(settings())):
        stack.up()


def _run_programs(listen: str | None, proxies: str | None) -> NoReturn:
    """Supervise our programs and nginx, using the operator's own PostgreSQL and Redis."""
    values, folder = settings(), environment_file().with_name("run")
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise OperatorError(
            f"Cannot create the folder {folder} for logs: {error.strerror}. Create it for this "
            "user."
        ) from error
    counts = scaling.beside_own_database(values, folder)
    sharing = max(values.api_processes, counts.sharing)
    if lack := values.model_copy(update={"api_processes": sharing}).lack_of_connections:
        raise OperatorError(lack)
    ours = processes(values, counts, scaling.SMALL)
    gateway = gateway_of(folder, ours, f"{listen or '127.0.0.1'}:{values.gateway_port}")
    if proxies:
        gateway = public.behind(gateway, public.checked_proxies(proxies))
        gateway = replace(gateway, public_scheme=(values.public_url or "").partition(":")[0])
    gateway = public.trusting(gateway, values.trusted_proxies.split(","))
    profile = Profile(folder, folder, (), None, (), gateway, ours, None, Destination())
    variables = {
        "SAFEROUTE_ENV_FILE": str(environment_file()),
        "SAFEROUTE_API_HOST": "127.0.0.1",
        "SAFEROUTE_LIVE_HOST": "127.0.0.1",
        "SAFEROUTE_TRUSTED_PROXIES": "127.0.0.1",
        "SAFEROUTE_API_PROCESSES": str(sharing),
    }
    foreground.serve(profile, variables, lambda: services.start(profile))
