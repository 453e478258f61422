"""Run a local installation with supervisord in the foreground, for systemd or a container."""

import os
import sys
import time
import traceback
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

import psycopg

from ops.deployment.local.profile import Profile
from ops.deployment.local.programs import supervisors_configuration
from ops.servers.supervision import Supervisor
from ops.servers.waiting import wait
from ops.shared import database_errors
from ops.shared.errors import OperatorError

_RETRY_S = 3


def serve(profile: Profile, variables: Mapping[str, str], start: Callable[[], None]) -> NoReturn:
    """Replace this process with supervisord, and call `start` in a child process until it succeeds.

    supervisord keeps running if `start` fails, so that an operator can repair the installation or
    restore a backup.
    """
    supervisor = profile.supervisor
    if supervisor.runs:
        raise OperatorError(
            f"The installation in {profile.folder} is already running. Stop it first with "
            "`saferoute stack down`."
        )
    configuration = supervisors_configuration(profile)
    for node in profile.databases:
        remove_stale_lock(node.server.data)
    sys.stdout.flush()
    if os.fork() == 0:
        try:
            _start_with_retries(supervisor, start)
        except Exception:
            traceback.print_exc()
        finally:
            sys.stdout.flush()
            os._exit(0)
    supervisor.replace_this_process(configuration, variables, without=profile.settled)


def _start_with_retries(supervisor: Supervisor, start: Callable[[], None]) -> None:
    wait(
        lambda: supervisor.runs,
        60,
        "supervisord does not answer. See `saferoute stack logs supervisor`.",
    )
    while supervisor.runs:
        try:
            start()
        except (OperatorError, psycopg.Error, OSError) as error:
            reason = database_errors.reason(error)
            print(
                f"saferoute: The platform did not start, and will retry in {_RETRY_S} s. {reason}",
                file=sys.stderr,
            )
            time.sleep(_RETRY_S)
        else:
            return


def remove_stale_lock(data: Path) -> None:
    """Remove `postmaster.pid` if it is left over from a crash or a power failure.

    After a reboot, the process id in that file often belongs to another program of the same user.
    PostgreSQL would mistake that program for a running server, and refuse to start.
    """
    lock = data / "postmaster.pid"
    if not lock.exists():
        return
    pid = lock.read_text().partition("\n")[0]
    with suppress(OSError):
        if Path("/proc", pid, "cwd").samefile(data):
            return
    lock.unlink()
