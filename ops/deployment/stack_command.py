"""`saferoute stack`: the platform on one machine, for trying it or as a public server."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Annotated, Any

import typer
from rich.console import Console
from typer.core import TyperCommand

from common import browser_libraries
from common.settings import environment_file, settings
from common.system.paths import FILES, IS_CLONE
from ops.database.backups import archiving, beside, pgbackrest
from ops.database.backups.recovery import find_way
from ops.deployment import concerns, stack_summary
from ops.deployment.checklist import capacity
from ops.deployment.local import (
    backups,
    certificates,
    choices,
    databases,
    first_city,
    interruptions,
    recovery,
    redis_nodes,
    rehearsal,
    route_engine,
    service,
    startup,
    unfinished,
)
from ops.deployment.local import logs as stack_logs
from ops.deployment.local import public as publishing
from ops.deployment.local import status as stack_status
from ops.deployment.local.profile import Profile, find_profile
from ops.loading.first_route import City
from ops.servers.processes import PLAYGROUND
from ops.shared import console, settings_file
from ops.shared.errors import OperatorError
from ops.shared.progress import step

app = typer.Typer(
    help="The platform on this machine: the local profile, or a public server.",
    no_args_is_help=True,
)
_progress = Console(stderr=True, highlight=False, soft_wrap=True)
_ACCESS_LOGS = 14
"""Days for which a public server keeps its access log."""
Restart = Annotated[
    bool | None,
    typer.Option(
        "--restart/--no-restart",
        help="Allow or put off a restart that interrupts the service. Default: ask. Without a "
        "terminal, it is put off while an alert is open or a walk is watched.",
    ),
]


class _Up(TyperCommand):
    """The `up` command, extended to accept --behind-proxy without a value.

    Typer has no optional values, so the default 127.0.0.1 is filled in before parsing.
    """

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        is_alone = [following.startswith("-") for following in [*args[1:], "-"]]
        completed = [
            f"{word}=127.0.0.1" if word == "--behind-proxy" and alone else word
            for word, alone in zip(args, is_alone, strict=False)
        ]
        return super().parse_args(ctx, completed)


def _server(text: str, metavar: str) -> Any:
    return typer.Option(help=text, metavar=metavar, rich_help_panel="A public server")


def _switch(name: str, text: str) -> Any:
    return typer.Option(name, help=text, rich_help_panel="A public server")


def _backups(text: str, metavar: str) -> Any:
    return typer.Option(help=text, metavar=metavar, rich_help_panel="Backups")


@app.command(cls=_Up)
def up(
    osm: Annotated[Path | None, typer.Option(help="Load this map (PBF).")] = None,
    crime: Annotated[Path | None, typer.Option(help="Load these crimes (CSV).")] = None,
    city: Annotated[
        str | None,
        typer.Option(
            help="The city's name. Default: the map file's name. Without --osm, a city that is "
            "not there yet is downloaded."
        ),
    ] = None,
    public: Annotated[
        str | None,
        _server(
            "Serve everybody at this address, as a systemd service. By default the certificate "
            "comes from Let's Encrypt, and you accept its terms.",
            "https://DOMAIN",
        ),
    ] = None,
    certificate: Annotated[
        Path | None, _server("Use fullchain.pem and privkey.pem of this folder.", "FOLDER")
    ] = None,
    behind_proxy: Annotated[
        str | None,
        _server(
            "Your own proxy serves HTTPS, and its X-Forwarded-For names the client. Give its "
            "addresses or networks, with commas, unless it runs on this machine. With "
            "--certificate or --acme-email, it connects to this server over HTTPS too.",
            "[ADDRESS]",
        ),
    ] = None,
    acme_url: Annotated[str | None, _server("Directory of another ACME authority.", "URL")] = None,
    acme_email: Annotated[str | None, _server("Your contact for the authority.", "EMAIL")] = None,
    acme_ca: Annotated[
        Path | None, _server("Root certificate of a private authority's directory.", "FILE")
    ] = None,
    full_size: Annotated[
        bool, _switch("--full-size", "Give a new server two standbys and a Redis Cluster.")
    ] = False,
    analysts: Annotated[bool, _switch("--analysts", "Give analysts their own standby.")] = False,
    backup_to: Annotated[
        str | None,
        _backups("s3://BUCKET/PATH, ssh://USER@HOST/PATH, a mounted folder, or `local`.", "PLACE"),
    ] = None,
    s3_endpoint: Annotated[
        str | None,
        _backups(
            "The S3 service. Its keys are read from PGBACKREST_REPO1_S3_KEY and "
            "PGBACKREST_REPO1_S3_KEY_SECRET.",
            "HOST",
        ),
    ] = None,
    s3_region: Annotated[str | None, _backups("Its region, if not us-east-1.", "REGION")] = None,
    backup_ssh_key: Annotated[
        Path | None, _backups("Private key that the other machine accepts.", "FILE")
    ] = None,
    from_backup: Annotated[
        Path | None,
        _backups("Replace a lost server: take its saferoute.env, and restore its data.", "FILE"),
    ] = None,
    rehearse: Annotated[
        bool,
        typer.Option(
            "--rehearse",
            help="Only try --from-backup, in a temporary folder. No message or heartbeat is sent.",
            rich_help_panel="Backups",
        ),
    ] = False,
    restart: Restart = None,
    settings_only: Annotated[bool, typer.Option(hidden=True)] = False,
) -> None:
    """Start the local profile, or a public server with --public.

    The local profile is an installation on this machine for trials and development. It loads a demo
    city if it has no city, and shows a sample walk. Running programs are replaced one at a time
    if their code or settings have changed, and options are saved for later runs.
    """
    options = first_city.Options(osm, crime, city)
    site = publishing.Options(public, certificate, behind_proxy, acme_url, acme_email, acme_ca)
    chosen = choices.Choices(
        site, full_size, analysts, backup_to, s3_endpoint, s3_region, backup_ssh_key, from_backup
    )
    if rehearse:
        if not IS_CLONE:
            _add_debian_packages("server")
        rehearsal.rehearse(chosen)
        return
    _select_platform(changes=True, makes_server=chosen.makes_server)
    if not (service.is_meant() and os.geteuid()):
        if not IS_CLONE:  # In a Git clone, the Makefile installs them.
            _add_debian_packages("server" if chosen.makes_server else "run")
        browser_libraries.fetch()
    if service.is_meant() and os.geteuid() == 0:
        if backup_to and backup_to.startswith("/"):
            service.refuse_hidden(Path(backup_to))
        service.set_up([*sys.argv[1:], "--settings-only"], lambda: _may_restart_service(restart))
        service.continue_as_user()
    profile = choices.apply(chosen)
    if settings_only:
        return
    if service.is_meant() and not profile.supervisor.runs:
        raise OperatorError(
            "The Safe Route service is not running. Start it with `sudo saferoute stack up`."
        )
    if not profile.servers.is_relative_to(profile.folder):
        _progress.print(
            f"The user postgres cannot access {profile.folder}, so the database is stored in "
            f"{profile.servers}."
        )
    if from_backup and (not profile.primary.server.exists or unfinished.note(profile).exists()):
        _progress.print("This is no rehearsal: the contacts of open alerts will be told.")
        archiving.configure(profile.servers, profile.primary.server, profile.destination)
        recovery.restore(profile, find_way(pgbackrest.open_repository(), None))
    elif from_backup:
        _progress.print(
            "Nothing was restored, because this server already has data. To take them back to an "
            "earlier time, use `saferoute restore`."
        )
    stack_summary.show(profile, _start(profile, options, restart))


@app.command()
def down() -> None:
    """Stop everything, keeping the data. A public server starts again at the next boot."""
    _select_platform(changes=True)
    profile = find_profile()
    if not profile.supervisor.runs:
        _progress.print("The platform is not running.")
        return
    if stake := interruptions.at_stake(profile):
        typer.echo(f"{stake} Nobody is alerted until you run `saferoute stack up`.", err=True)
    with profile.lock():
        _stop(profile)


@app.command()
def status() -> None:
    """Show the running programs, their addresses and each standby's lag.

    Exits with 1 if something is down or stalled, or a setting is bad.
    """
    _select_platform(changes=False)
    down = stack_status.show(find_profile())
    for sentence in redis_nodes.notices(find_profile()):
        typer.echo(sentence)
    if down:
        advice = "Run `saferoute stack up` to start stopped programs."
        if unfinished.note(find_profile()).exists():
            advice = "A restore is unfinished. If it was interrupted, run it again."
        typer.echo(f"Down: {', '.join(down)}. {advice}")
        for disk in capacity.disks(settings()):
            if disk.is_exhausted:
                typer.echo(f"This may be why: {disk.text}. {disk.remedy}")
    has_faults = settings_file.show_faults()
    if down or concerns.show() or has_faults:
        raise typer.Exit(1)


@app.command()
def logs(
    name: Annotated[
        str | None,
        typer.Argument(help="A program, such as `api-1`, or a kind, such as `api`. Default: all."),
    ] = None,
    lines: Annotated[int, typer.Option(min=0, help="How many lines of each log.")] = 30,
    follow: Annotated[
        bool, typer.Option("--follow", "-f", help="Keep showing new lines, until Ctrl-C.")
    ] = False,
) -> None:
    """Show the last lines of one program's log, or of every log."""
    _select_platform(changes=False)
    service.continue_as_user()
    stack_logs.show(find_profile(), name, lines, follow=follow)


@app.command()
def daily() -> None:
    """Renew a public server's certificate if it expires soon, and rotate its access log.

    The systemd timer saferoute-daily runs this command.
    """
    _select_platform(changes=True)
    service.continue_as_user()
    profile = find_profile()
    log = profile.gateway.access_log
    if log.exists() and log.stat().st_size:
        for age in range(_ACCESS_LOGS - 1, -1, -1):
            if (older := log.with_name(f"{log.name}.{age}") if age else log).exists():
                older.replace(log.with_name(f"{log.name}.{age + 1}"))
        if profile.supervisor.runs and profile.supervisor.process("gateway").runs:
            profile.supervisor.signal_process("gateway", "USR1")
    certificates.provide(profile, renew=True)


@app.command()
def clean(yes: console.Yes = False) -> None:
    """Stop the installation and delete all its data.

    Its logs, passwords and systemd units are deleted too. Backups that are stored outside its
    folders are kept.
    """
    _select_platform(changes=True)
    profile = find_profile()
    whose = f"the public server {profile.public.url}, " if profile.public else ""
    console.confirm(f"Delete {whose}{profile.folder} and {profile.servers}?", yes)
    with profile.lock():
        if profile.supervisor.runs:
            _stop(profile)
        with step("Deleting the data"):
            if copy := beside.find(profile.servers):
                copy.stop()
            if service.is_meant():
                service.remove()
            # Delete the settings file last, because it records where the other files are.
            shutil.rmtree(profile.servers, ignore_errors=True)
            shutil.rmtree(profile.folder)


def _select_platform(*, changes: bool, makes_server: bool = False) -> None:
    """Switch to the public server's settings file if that server exists or is being created.

    Do nothing if --on or SAFEROUTE_ENV_FILE already names a file. `changes` is true for a command
    that modifies the installation. Such a command is refused if this machine has both a development
    installation and a public server, because it could mean either.
    """
    if "SAFEROUTE_ENV_FILE" in os.environ or not (makes_server or service.SETTINGS.exists()):
        return
    trial = environment_file()
    if trial.exists() and makes_server:
        _progress.print(
            f"The data of the local installation in {trial.parent} are not moved to the public "
            "server. To delete them, run `saferoute --on local stack clean`."
        )
    elif trial.exists():
        if changes:
            raise OperatorError(
                "This machine has both a local installation and a public server. Choose one with "
                "--on local or --on server right after `saferoute`."
            )
        _progress.print("Acting on the public server; for the local profile: --on local")
    if changes and not makes_server and service.runs_other_code():
        raise OperatorError(
            "This machine's public server was installed from another clone. Run the command in "
            "that clone, or use `saferoute --on server`."
        )
    if os.geteuid() != 0 and not os.access(service.SETTINGS, os.R_OK):
        raise OperatorError(
            "Only root can manage a public server, because it is a system service. Use sudo."
        )
    settings_file.read_from(service.SETTINGS)


def _start(profile: Profile, options: first_city.Options, restart: bool | None) -> City | None:
    """Start all programs and load the requested files. Return the city for the sample walk."""
    with profile.lock():
        unfinished.refuse_unfinished(profile)
        startup.start_or_update(profile, restart)
        demo_folder = None if stack_summary.is_public(profile) else profile.folder / "demo"
        city = first_city.load(settings().owner_conninfo, options, demo_folder)
        databases.wait_for_replay(profile)
        if city:
            route_engine.wait_for_streets(profile)
        if profile.makes_backups:
            backups.make_first(profile)
    return city


def _may_restart_service(restart: bool | None) -> bool:
    settings.cache_clear()  # Another process has just written the settings.
    what = (
        f"The unit {service.UNIT} has changed, so everything must restart, and requests will fail."
    )
    if interruptions.is_allowed(find_profile(), what, restart):
        return True
    _progress.print(
        "The service keeps its old systemd unit until it restarts. At a quiet moment, run "
        f"`{interruptions.RESTART_NOW}`."
    )
    return False


def _add_debian_packages(target: str) -> None:
    """Install the missing Debian packages. Prints nothing if all are present."""
    script = FILES / "deploy" / "local" / "packages.sh"
    if subprocess.run(["bash", script, target], check=False).returncode:
        raise OperatorError(
            "Required Debian packages are missing, so nothing was started. Correct the error "
            "above, and try again."
        )


def _stop(profile: Profile) -> None:
    with step("Stopping all programs"):
        if copy := beside.find(profile.servers):
            copy.stop()
        profile.supervisor.stop_process(PLAYGROUND)  # It ends Robin's alarm through the gateway.
        profile.supervisor.stop_process("gateway")
        if service.is_meant():
            service.stop()
        if profile.supervisor.runs:
            profile.supervisor.stop(at_once=[process.name for process in profile.processes])
