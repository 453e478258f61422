"""Start and stop the programs of a local installation in dependency order."""

import os
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial

import psycopg
import typer

from common.settings import environment_file, settings
from common.system import priority
from ops.database.backups import beside
from ops.database.schema import installation
from ops.deployment.local import (
    backups,
    databases,
    environment,
    interruptions,
    redis_nodes,
    scaling,
    unfinished,
)
from ops.deployment.local.profile import Profile, find_profile
from ops.deployment.local.programs import supervisors_configuration
from ops.servers import alarm_calls, connections, heartbeats
from ops.servers import roll as rolling
from ops.servers.counts import Budget
from ops.servers.ports import listens, refuse_taken_ports
from ops.servers.processes import PLAYGROUND, STAND_IN
from ops.servers.roll import Member
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_CAN_WAIT = ("routing", "sos", "worker", "mirror", "model", PLAYGROUND)
"""The kinds of program whose restart fails no call: their work waits, or is done elsewhere."""
_FOR_TRIALS = (STAND_IN, PLAYGROUND)


def boot() -> None:
    """Start an existing installation's programs after a reboot.

    An SOS needs only the primary, the gateway, the lane and an alarm worker. So these start before
    anything else is waited for, and keep running if something else fails.
    """
    profile = find_profile()
    with profile.lock():
        # Read the profile again, because another command may have changed it while we waited for
        # the lock.
        profile = find_profile()
        if not profile.primary.server.exists:
            # There is nothing to start yet: the first `saferoute stack up` is about to create the
            # primary.
            return
        unfinished.refuse_unfinished(profile)
        databases.start_primary(profile)
        changed = installation.install()
        _start_each(
            partial(redis_nodes.launch, profile),
            partial(start_gateway_first, profile, changed),
            partial(start_followers, profile),
        )


def start_gateway_first(profile: Profile, schema_changed: bool) -> None:
    """Start the services so that the gateway does not wait for the route engine."""
    _start_each(partial(_start_gateway, profile), partial(start_services, profile, schema_changed))


def _start_each(*steps: Callable[[], object]) -> None:
    """Run every step, even if an earlier one fails. Then raise the first failure."""
    failures = []
    for start in steps:
        try:
            start()
        except (OperatorError, OSError) as error:
            failures.append(error)
    if failures:
        raise failures[0]


def start_or_update(profile: Profile, restart: bool | None) -> None:
    """Start all programs, or bring running ones to this code and these settings while they serve.

    `restart` is explained in `interruptions.is_allowed`.
    """
    if profile.supervisor.runs:  # Otherwise a step would wait in vain for a frozen server.
        for process in profile.supervisor.processes():
            profile.supervisor.thaw(process.name)
        installation.refuse_older_programs()  # The next steps may already restart programs.
    if databases.must_stop(profile):
        what = (
            "PostgreSQL must restart to apply its new settings. Meanwhile requests fail, even an "
            "SOS."
        )
        _require_consent(profile, what, restart)
    start_supervisor(profile, restart)
    # The phase `post` drops what the previous code uses, so it waits until that code has stopped.
    is_rolling = _is_serving(profile)
    changed = start_database(profile, "pre" if is_rolling else None)
    try:
        start_followers(profile)
    except OperatorError:
        if not is_rolling:  # An SOS needs neither Redis nor a standby.
            start_gateway_first(profile, changed)
        raise
    _make_room(profile, restart)
    start_services(profile, changed)
    if is_rolling:
        installation.finish()
    _restart_databases(profile, restart)
    if copy := beside.find(profile.servers):
        copy.update_passwords()


def _make_room(profile: Profile, restart: bool | None) -> None:
    """Have PostgreSQL admit the connections of all processes before further ones start."""
    values = settings()
    counts = scaling.applied(environment.read(environment_file()), values)
    budget = Budget([counts], 1, connections.running_limit())
    is_short = budget.needed(values.connections_per_process) > budget.max_connections
    if is_short and "max_connections" in databases.pending_restart(profile.primary):
        what = "PostgreSQL must restart to allow more connections. Meanwhile even an SOS fails."
        _require_consent(profile, what, restart)
        databases.restart_pending(profile)
    connections.admit_workers(budget.workers)


def _restart_databases(profile: Profile, restart: bool | None) -> None:
    """Restart the PostgreSQL servers whose new settings need it, if the operator allows that."""
    databases.release_limits(profile)
    nodes = (*profile.standbys, profile.primary)
    pending = {name for node in nodes for name in databases.pending_restart(node)}
    if not pending:
        return
    changed = ", ".join(sorted(pending))
    what = f"PostgreSQL must restart to apply {changed}. Meanwhile requests fail, even an SOS."
    if not interruptions.is_allowed(profile, what, restart):
        typer.echo(
            "PostgreSQL keeps its old settings until it restarts. Everything else is up to date. "
            f"At a quiet moment, run `{interruptions.RESTART_NOW}`.",
            err=True,
        )
        return
    databases.restart_pending(profile)
    with step("Waiting for the processes to reconnect"):
        for member in members(profile):
            profile.supervisor.wait(member.program, member.is_ready)


def members(profile: Profile) -> list[Member]:
    """Return Safe Route's own processes, in the order in which they are started and restarted."""
    is_small = len(profile.redis) == 1
    return [
        Member(process.name, profile.supervisor, process.ready_url, may_pause=is_small)
        for process in profile.processes
        if process.name not in _FOR_TRIALS
    ]


def _is_serving(profile: Profile) -> bool:
    """Return whether any of Safe Route's own processes is running."""
    ours = {process.name for process in profile.processes}
    return any(each.runs and each.name in ours for each in profile.supervisor.processes())


def start_database(profile: Profile, phase: str | None = None) -> bool:
    """Start the primary, prepare the backup repository, and install or update the schema.

    `phase` limits the migration to that phase. Return whether the schema changed.
    """
    backups.refuse_to_start_empty(profile)
    databases.start_primary(profile)
    backups.prepare(profile)
    return installation.install(phase)


def start_followers(profile: Profile) -> None:
    """Start Redis and the standbys. A standby that cannot catch up is copied afresh."""
    _start_each(partial(redis_nodes.start, profile), partial(_start_standbys, profile))


def _start_standbys(profile: Profile) -> None:
    for standby in profile.standbys:
        databases.start_standby(profile, standby)
    databases.admit_analysts(profile)


def start_services(profile: Profile, schema_changed: bool) -> None:
    """Start Safe Route's processes, nginx and, if configured, the program that mirrors backups."""
    _start_each(
        partial(start_ours, profile, schema_changed=schema_changed),
        partial(_start_gateway, profile),
    )
    if port := profile.ports.get(PLAYGROUND):
        profile.supervisor.wait(PLAYGROUND, partial(listens, "127.0.0.1", port))
    if profile.destination.is_mirrored:
        profile.supervisor.start_process("mirror")


def stop_services(profile: Profile) -> None:
    """Stop the gateway, and then all Safe Route processes, so that none writes to the database."""
    supervisor, ours = profile.supervisor, {process.name for process in profile.processes}
    supervisor.stop_process("gateway")
    for name in ours:
        supervisor.stop_process(name, wait=False)
    while any(each.pid for each in supervisor.processes() if each.name in ours):
        time.sleep(0.1)


def start_supervisor(profile: Profile, restart: bool | None = True) -> None:
    """Start supervisord without its programs, or give it the new configuration.

    Raise OperatorError if that would interrupt the service, and the operator does not allow it.
    `restart` is explained in `interruptions.is_allowed`.
    """
    supervisor = profile.supervisor
    configuration = supervisors_configuration(profile)
    if supervisor.runs and supervisor.configuration != configuration:
        affected = supervisor.affected_by(configuration)
        # A process that is no longer wanted leaves its calls to its peers.
        kept = [name for name in affected if name in profile.programs]
        if needed := [name for name in kept if not name.startswith(_CAN_WAIT)]:
            what = (
                f"These programs must restart together, so requests will fail: {', '.join(needed)}."
            )
            _require_consent(profile, what, restart)
        with step("Applying the new list of programs"):
            supervisor.update(configuration)
    if supervisor.runs:
        down = {process.name for process in supervisor.processes() if not process.runs}
        refuse_taken_ports(profile.ports_of(down), wait_s=0)
        return
    # Unless the installation is new, wait up to 5 s for its ports to become free, because the
    # programs of a killed supervisord may still be exiting.
    refuse_taken_ports(
        profile.ports_of(profile.programs), wait_s=5 if profile.nodes[0].server.exists else 0
    )
    supervisor.start(configuration, profile.variables, without=profile.settled)


def _require_consent(profile: Profile, what: str, restart: bool | None) -> None:
    """Raise OperatorError unless the operator allows a restart without which we cannot go on."""
    if not interruptions.is_allowed(profile, what, restart):
        raise OperatorError(
            "The change was not applied, because it needs a restart that interrupts the service. "
            f"At a quiet moment, run `{interruptions.RESTART_NOW}`."
        )


def start_ours(profile: Profile, *, schema_changed: bool = False) -> None:
    """Start the route engine, the API, the live gateways and the workers.

    Processes that are already running are restarted one by one if their code, the settings or the
    schema changed, or if they are silent or do not become ready.
    """
    supervisor = profile.supervisor
    _stop_outdated_trial_programs(profile)
    running = {process.name for process in supervisor.processes() if process.runs}
    for process in profile.processes:
        if process.name not in running:
            supervisor.start_process(process.name)
    heartbeats.expect(profile.programs)
    silent = heartbeats.silent() if profile.nodes else set()
    titles = {"routing": "Route engine", "api": "API and live gateways", "worker": "Workers"}
    for package, title in titles.items():
        wanted, mark = profile.code_digest(package), f"{package}-code"
        is_outdated = schema_changed or profile.remembered(mark) != wanted
        with step(title):
            # Wait for the processes that were down first, so that they serve while a peer restarts.
            for member in sorted(members(profile), key=lambda each: each.program in running):
                if member.package != package:
                    continue
                must_restart = is_outdated or member.program in silent
                if member.program in running and (must_restart or member.is_stuck()):
                    supervisor.stop_process(member.program)
                rolling.start(member)
        profile.remember(mark, wanted)
    if profile.nodes:  # Beside the operator's own database, the settings' folder may be read-only.
        environment.remember(environment_file())


def _stop_outdated_trial_programs(profile: Profile) -> None:
    """Stop the stand-in model and the playground if they are outdated. The caller restarts them."""
    wanted = profile.code_digest("ops")
    if profile.remembered("ops-code") != wanted:
        for name in set(_FOR_TRIALS) & set(profile.programs):
            profile.supervisor.stop_process(name)
        profile.remember("ops-code", wanted)


def _start_gateway(profile: Profile) -> None:
    supervisor, gateway = profile.supervisor, profile.gateway
    values = settings()
    login = values.conninfo("authenticator", values.authenticator_password)
    # The gateway must start even if the database is away. It then knows the built-in calls.
    with suppress(psycopg.Error), psycopg.connect(login) as connection:
        gateway = replace(gateway, alarm_calls=alarm_calls.read(connection))
    if gateway.configure() and supervisor.process("gateway").runs:
        supervisor.signal_process("gateway", "HUP")
    with step(f"Gateway on {profile.public.url if profile.public else profile.url}"):
        supervisor.start_process("gateway")
        supervisor.wait("gateway", lambda: listens("127.0.0.1", gateway.port))
    # Every call for help passes through nginx. Its later workers inherit the master's priority.
    with suppress(OSError):
        if master := supervisor.process("gateway").pid:
            priority.set_niceness(master, priority.GATEWAY)
            os.setpriority(os.PRIO_PGRP, master, priority.GATEWAY)
