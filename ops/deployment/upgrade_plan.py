"""The steps of an upgrade, in order, for each set-up. `saferoute upgrade` runs them."""

import shlex
import sys
from dataclasses import dataclass
from pathlib import Path

from common.settings import settings
from common.system.paths import FILES, REPOSITORY
from ops.deployment.target import Kind
from ops.servers.systemd import Systemd


@dataclass(frozen=True)
class Step:
    """A step of an upgrade, and the command that performs it."""

    title: str
    command: str = ""
    """A shell command, as the operator would type it. Empty if there is none."""
    is_manual: bool = False
    """Whether the operator must perform the step, because it is out of this machine's reach."""


_PRE = Step("Add what the new code needs to the database", "saferoute migrate --phase pre")
_ROLL = Step("Replace the processes, one at a time", "saferoute roll")
_POST = "saferoute migrate --phase post"


def backup(kind: Kind | None) -> Step | None:
    """Return the step that backs up the database, or None if that is not this machine's turn."""
    if kind in (Kind.LOCAL, Kind.SERVER):
        return Step("Back up the database", "saferoute backup")
    if not migrates_here(kind):
        return None
    if kind is Kind.CLUSTER:
        return None  # The simulated cluster holds nothing worth keeping.
    if settings().own_servers:
        return Step("Have your provider or DBA back up the database", is_manual=True)
    title = "Back up the database, as root on the primary's host"
    return Step(title, "systemctl start saferoute-backup", is_manual=True)


def migrates_here(kind: Kind | None) -> bool:
    """Return whether this machine migrates the database. Further hosts lack the password for it."""
    return kind is not Kind.HOST and settings().admin_password is not None


def after_backup(kind: Kind | None, restart: bool | None) -> list[Step]:
    """Return the remaining steps. The manual ones come last."""
    return [*_install(kind), *_replace(kind, restart)]


def _install(kind: Kind | None) -> list[Step]:
    """Return the steps that install the packages which the new code needs.

    There are none unless the Makefile built this environment. Otherwise pip has installed the
    packages together with the code.
    """
    environment = Path(sys.prefix)
    levels = [name for name in (".runtime", ".serving") if (environment / name).exists()]
    if environment != REPOSITORY / ".venv" or not levels:
        return []
    words = ("make", "-s", "-C", str(REPOSITORY), f".venv/{levels[0]}")
    python = Step("Install the Python packages", shlex.join(words))
    if kind not in (Kind.LOCAL, Kind.SERVER):
        return [python]
    script = FILES / "deploy" / "local" / "packages.sh"
    debian = shlex.join((str(script), "server" if kind is Kind.SERVER else "run"))
    return [Step("Install missing Debian packages", debian), python]


def _replace(kind: Kind | None, restart: bool | None) -> list[Step]:
    """Return the steps that migrate the database and replace the processes."""
    if kind in (Kind.LOCAL, Kind.SERVER):
        option = {None: "", True: " --restart", False: " --no-restart"}[restart]
        title = "Migrate, replace the processes one at a time, and finish the migration"
        return [Step(title, f"saferoute stack up{option}")]
    if kind is Kind.CLUSTER:
        return [_PRE, _ROLL, Step("Finish the migration", _POST)]
    finish = "When every host runs the new code, finish the migration"
    if migrates_here(kind):
        first, last = [_PRE], Step(f"{finish} here", _POST, is_manual=True)
    else:
        first, last = [], Step(f"{finish} on the machine that began it", _POST, is_manual=True)
    if kind is Kind.HOST:
        return [_ROLL, last]
    if not settings().own_servers:
        title = "Upgrade the hosts, as root on one after another"
        command = "cd /opt/saferoute && git pull && .venv/bin/saferoute upgrade"
        return [*first, Step(title, command, is_manual=True), last]
    if units := " ".join(f"saferoute-{name}" for name in Systemd().enabled()):
        title = "Restart the programs, as root on one host after another"
        return [*first, Step(title, f"systemctl restart {units}", is_manual=True), last]
    title = "Restart `saferoute run`, or your containers, on one host after another"
    return [*first, Step(title, is_manual=True), last]
