"""The order in which a local installation's programs start, once its primary has been started.

A boot, `stack up` and a restore all go through `start`.
"""

import os
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from functools import partial

import psycopg

from common.settings import environment_file, settings
from common.system import priority
from ops.deployment.local import databases, environment, redis_nodes
from ops.deployment.local.profile import Profile
from ops.servers import alarm_calls, heartbeats
from ops.servers import roll as rolling
from ops.servers.ports import listens
from ops.servers.processes import LANE, PLAYGROUND, STAND_IN
from ops.servers.roll import Member
from ops.servers.supervision import REVIVER
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_FOR_TRIALS = (STAND_IN, PLAYGROUND)
_FOR_ALARMS = (LANE, "worker-alarm-1")
_HEAD_START_S = 30
"""How long the programs for alarms may have the CPU to themselves, if they are not ready sooner."""
FAILURES = (OperatorError, OSError, psycopg.Error)


def start(profile: Profile, *, schema_changed: bool = False) -> None:
    """Start what an SOS needs, and then the rest. Bring running programs up to date.

    No step's failure holds up a later one, and the first failure is raised at the end. The standbys
    come last, because copying one takes as long as the database is large.
    """
    earlier = _running(profile)
    steps = [partial(start_for_alarms, profile), partial(_launch_ours, profile)]
    if profile.redis:  # It loads its files meanwhile, so that it soon knows the ended sessions.
        steps = [partial(redis_nodes.launch, profile), *steps, partial(redis_nodes.start, profile)]
    steps.append(partial(start_ours, profile, schema_changed=schema_changed, earlier=earlier))
    if "gateway" in earlier:  # It learns of new processes only when they are ready.
        steps.append(partial(_start_gateway, profile))
    if profile.nodes:
        steps.append(partial(databases.start_standbys, profile))
    run_each(*steps, partial(_start_helpers, profile))


def start_for_alarms(profile: Profile) -> None:
    """Start the lane, one alarm worker and the gateway, unless they run. They need no Redis."""
    supervisor, running = profile.supervisor, _running(profile)
    down = [
        member
        for member in members(profile)
        if member.program in _FOR_ALARMS and member.program not in running
    ]
    lane = [member for member in down if member.program == LANE]
    await_ready = partial(_await_ready, profile, time.monotonic() + _HEAD_START_S)
    steps: list[Callable[[], object]] = [
        partial(supervisor.start_process, member.program) for member in down
    ]
    if "gateway" not in running:
        # If a call came before the lane listens, nginx would skip the lane for five seconds.
        steps += [partial(await_ready, lane), partial(_start_gateway, profile)]
    run_each(*steps)
    if down:
        with step("Lane and worker for alarms"):
            await_ready(down)


def _await_ready(profile: Profile, deadline: float, started: Collection[Member]) -> None:
    """Wait until they are ready, or one has failed, which `start_ours` then reports."""
    with suppress(OperatorError):
        wait(
            lambda: all(member.is_ready() for member in started),
            max(deadline - time.monotonic(), 0),
            "They are not ready.",
            lambda: any(profile.supervisor.has_failed(member.program) for member in started),
        )


def run_each(*steps: Callable[[], object]) -> None:
    """Run every step, even if an earlier one fails. Then raise the first failure."""
    failures = []
    for run in steps:
        try:
            run()
        except FAILURES as error:
            failures.append(error)
    if failures:
        raise failures[0]


def stop(profile: Profile) -> None:
    """Stop the gateway, and then all Safe Route processes, so that none writes to the database."""
    supervisor, ours = profile.supervisor, {process.name for process in profile.processes}
    supervisor.stop_process("gateway")
    for name in ours:
        supervisor.stop_process(name, wait=False)
    while any(each.pid for each in supervisor.processes() if each.name in ours):
        time.sleep(0.1)


def members(profile: Profile) -> list[Member]:
    """Return Safe Route's own processes, in the order in which they are restarted."""
    is_small = len(profile.redis) == 1
    return [
        Member(process.name, profile.supervisor, process.ready_url, may_pause=is_small)
        for process in profile.processes
        if process.name not in _FOR_TRIALS
    ]


def start_ours(
    profile: Profile, *, schema_changed: bool = False, earlier: Collection[str] | None = None
) -> None:
    """Start the route engine, the API, the live gateways and the workers, and wait for them.

    Those that ran `earlier`, by default those that run now, are restarted one by one if their code,
    the settings or the schema changed, or if they are silent or do not become ready.
    """
    supervisor = profile.supervisor
    running = _running(profile) if earlier is None else earlier
    _launch_ours(profile)
    heartbeats.expect([*profile.programs, REVIVER])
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


def _running(profile: Profile) -> set[str]:
    return {process.name for process in profile.supervisor.processes() if process.runs}


def _launch_ours(profile: Profile) -> None:
    """Start the processes that are down, without waiting for them."""
    run_each(
        partial(_stop_outdated_trial_programs, profile),
        *(partial(profile.supervisor.start_process, each.name) for each in profile.processes),
    )


def _stop_outdated_trial_programs(profile: Profile) -> None:
    """Stop the stand-in model and the playground if they are outdated. The caller restarts them."""
    wanted = profile.code_digest("ops")
    if profile.remembered("ops-code") != wanted:
        for name in set(_FOR_TRIALS) & set(profile.programs):
            profile.supervisor.stop_process(name)
        profile.remember("ops-code", wanted)


def _start_helpers(profile: Profile) -> None:
    """Start the program that mirrors the backups, and wait for the playground."""
    if profile.destination.is_mirrored:
        profile.supervisor.start_process("mirror")
    if port := profile.ports.get(PLAYGROUND):
        profile.supervisor.wait(PLAYGROUND, partial(listens, "127.0.0.1", port))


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
