"""Start supervisord and the primary of a local installation, and then its services."""

from contextlib import suppress

import typer

from common.settings import environment_file, settings
from ops.database.backups import beside
from ops.database.schema import installation
from ops.deployment.local import (
    backups,
    databases,
    environment,
    interruptions,
    scaling,
    services,
    unfinished,
)
from ops.deployment.local.profile import Profile, find_profile
from ops.deployment.local.programs import supervisors_configuration
from ops.servers import connections, heartbeats
from ops.servers.counts import Budget
from ops.servers.ports import refuse_taken_ports
from ops.servers.processes import PLAYGROUND
from ops.servers.supervision import REVIVER
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_CAN_WAIT = ("routing", "sos", "worker", "mirror", "model", PLAYGROUND)
"""The kinds of program whose restart fails no call: their work waits, or is done elsewhere."""


def boot() -> None:
    """Start an existing installation's programs after a reboot.

    What an SOS needs starts and keeps running, whatever else fails.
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
        try:
            databases.start_primary(profile)
            changed = installation.install()
        except services.FAILURES:
            # The primary keeps trying by itself, and these serve as soon as it is back.
            with suppress(*services.FAILURES):
                services.start_for_alarms(profile)
            raise
        services.start(profile, schema_changed=changed)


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
    _make_room(profile, restart)
    services.start(profile, schema_changed=changed)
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
        databases.start_standbys(profile)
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
        for member in services.members(profile):
            profile.supervisor.wait(member.program, member.is_ready)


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
            # The next steps can take longer than a stopped program may be away.
            for name in set(affected) - set(kept):
                heartbeats.forget(name)
    if supervisor.runs:
        supervisor.start_process(REVIVER)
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
