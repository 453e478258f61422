"""Run a public server (`saferoute stack up --public`) as a systemd service.

Root is needed only to create the service's user, folder and units. A command that root starts
continues as the service's user, so that all of the server's files belong to that user.
"""

import os
import pwd
import shutil
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import NoReturn

import typer

from common.settings import environment_file
from common.system.paths import FILES, IS_CLONE, REPOSITORY
from ops.deployment.local import environment, public
from ops.servers import private, programs, templates
from ops.servers.postgres import SYSTEM_STATE
from ops.servers.supervision import Supervisor
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError
from ops.shared.progress import step

USER = "saferoute"
FOLDER = SYSTEM_STATE / "server"
SETTINGS = FOLDER / "saferoute.env"
UNIT = "saferoute.service"
_TIMER = "saferoute-daily.timer"
_UNITS = (UNIT, "saferoute-daily.service", _TIMER)
_UNIT_FOLDER = Path("/etc/systemd/system")
_CAP_SYS_NICE = 23
_LINK = Path("/usr/local/bin/saferoute")
_PROGRAM = Path(sys.executable).with_name("saferoute")
_HOMES = (Path("/root"), Path("/home"))
_PRIVATE = ("/tmp", "/var/tmp")  # noqa: S108 - hidden by the unit's PrivateTmp


def is_meant() -> bool:
    """Return whether this command uses the public server's settings file."""
    return environment_file() == SETTINGS


def has_systemd() -> bool:
    """Return whether this machine was booted with systemd."""
    return Path("/run/systemd/system").is_dir()


def is_enabled() -> bool:
    """Return whether the service starts at boot."""
    return has_systemd() and _systemctl_succeeds("is-enabled", UNIT)


def runs_other_code() -> bool:
    """Return whether the service was installed from another clone or Python environment."""
    unit = _UNIT_FOLDER / UNIT
    return unit.exists() and str(_PROGRAM) not in unit.read_text()


def refuse_hidden(path: Path) -> None:
    """Raise OperatorError if the service could not see this path from its systemd sandbox."""
    if _is_in_a_home(path) or any(map(path.is_relative_to, _PRIVATE)):
        raise OperatorError(
            f"The service cannot see {path}, because systemd hides home and temporary folders "
            "from it. Use a folder in /mnt or /srv."
        )


def set_up(arguments: Sequence[str], may_restart: Callable[[], bool]) -> None:
    """Create the service's user and folder, write its settings, and start it.

    The settings are written by running `saferoute` with `arguments` as that user. If this fails, a
    newly created user and folder are removed again. `may_restart` is asked before a running service
    is restarted because its unit has changed.
    """
    _refuse_unreachable_code()
    is_new_user, is_new_folder = not _user_exists(), not FOLDER.exists()
    if is_new_user:
        home = ("--home-dir", str(FOLDER), "--shell", "/usr/sbin/nologin")
        command = ["/usr/sbin/useradd", "--system", "--user-group", *home, USER]
        programs.run(command, f"Could not create the system user {USER}")
    SYSTEM_STATE.mkdir(exist_ok=True)
    SYSTEM_STATE.chmod(0o755)
    FOLDER.mkdir(exist_ok=True)
    shutil.chown(FOLDER, USER, USER)
    if code := subprocess.run(_as_user(arguments), env=_variables(), check=False).returncode:
        if is_new_folder:
            shutil.rmtree(FOLDER)
        if is_new_user:
            programs.run(["/usr/sbin/userdel", USER], f"Could not remove the system user {USER}")
        raise typer.Exit(code)
    if _LINK.is_symlink() or not _LINK.exists():
        _LINK.unlink(missing_ok=True)
        _LINK.symlink_to(_PROGRAM)
    if has_systemd():
        units = _render_units()
        if _is_running_with_another(units[UNIT]) and not may_restart():
            # Keep the old unit, so that the next run notices the change and asks again.
            del units[UNIT]
        with step(f"Installing {UNIT}"):
            _install_units(units)
    start()


def start() -> None:
    """Start the service if its supervisord is not running, and wait until supervisord responds."""
    supervisor = Supervisor(FOLDER)
    if supervisor.runs:
        return
    if has_systemd():
        _systemctl("start", UNIT)
        where = f"journalctl -u {UNIT}"
    else:
        command = [*programs.as_user(USER, _capabilities()), str(_PROGRAM), "run", "all"]
        log = Path("/var/log/saferoute.log")
        with log.open("a") as output:
            subprocess.Popen(
                command,
                env={"PATH": os.environ["PATH"], "LANG": "C.UTF-8", **_identity()},
                cwd=FOLDER,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        where = str(log)
    wait(lambda: supervisor.runs, 90, f"The Safe Route service did not start. See `{where}`.")


def stop() -> None:
    """Stop the systemd unit if it is installed. It stays enabled, so it starts at the next boot."""
    if has_systemd() and (_UNIT_FOLDER / UNIT).exists():
        _systemctl("stop", UNIT)


def remove() -> None:
    """Remove the systemd units and the symlink /usr/local/bin/saferoute."""
    if is_enabled():
        _systemctl("disable", "--now", UNIT, _TIMER)
    for name in _UNITS:
        (_UNIT_FOLDER / name).unlink(missing_ok=True)
    if _LINK.is_symlink():
        _LINK.unlink()
    if has_systemd():
        _systemctl("daemon-reload")


def continue_as_user() -> None:
    """Replace this process with the same command, run as the service's user.

    Do nothing unless we are root and the command acts on an existing public server.
    """
    if is_meant() and os.geteuid() == 0 and SETTINGS.exists():
        _replace_process(_as_user(sys.argv[1:]))


def _replace_process(command: list[str]) -> NoReturn:
    sys.stdout.flush()
    os.execvpe(command[0], command, _variables())  # noqa: S606


def _as_user(arguments: Sequence[str]) -> list[str]:
    """Return a command line that runs `saferoute` with `arguments` as the service's user.

    The command gets the capability to read any file, so that it can import the operator's files,
    such as a map. The service itself does not get that capability.
    """
    # Set this Linux securebits flag so that access(2) honours the capability to read any file.
    # Typer checks paths with access(2), and would otherwise reject files that the command can read.
    bit = "--securebits=+no_setuid_fixup"
    switch = programs.as_user(USER, [*_capabilities(), "dac_read_search"], bit)
    return [*switch, str(_PROGRAM), *arguments]


def _capabilities() -> list[str]:
    """Return the capabilities for ports below 1024 and, if root has it, for CPU priorities."""
    held = Path("/proc/self/status").read_text().partition("CapEff:")[2].split()[0]
    return ["net_bind_service", *(["sys_nice"] if int(held, 16) >> _CAP_SYS_NICE & 1 else [])]


def _variables() -> dict[str, str]:
    return {**os.environ, **_identity()}


def _identity() -> dict[str, str]:
    return {"USER": USER, "LOGNAME": USER, "HOME": str(FOLDER), "SAFEROUTE_ENV_FILE": str(SETTINGS)}


def _code_folders() -> list[Path]:
    return sorted({REPOSITORY, Path(sys.prefix), Path(sys.base_prefix)})


def _is_in_a_home(path: Path) -> bool:
    return any(path.is_relative_to(home) for home in _HOMES)


def _refuse_unreachable_code() -> None:
    for folder in _code_folders():
        action, advice = f"read the code in {folder}", "Clone into /opt/saferoute, with umask 022."
        if folder == Path(sys.base_prefix):
            action = f"run the Python at {folder}"
            advice = "Install Python where every user can read it, and create `.venv` again."
        # If the code is in a home folder, the permissions of its parent folders do not matter:
        # systemd hides the home folders and bind-mounts only the code's folder into the service.
        above = [] if has_systemd() and _is_in_a_home(folder) else folder.parents
        for path in (folder, *above):
            if not path.stat().st_mode & 0o001:
                raise OperatorError(
                    f"The user {USER} cannot {action}, because {path} is closed to other users. "
                    f"{advice}"
                )


def _render_units() -> dict[str, str]:
    site = public.read(environment.read(SETTINGS))
    is_given = site is not None and site.https is public.Https.CERTIFICATE
    values = {
        "user": USER,
        "folder": FOLDER,
        "program": _PROGRAM,
        "docs": FILES / "docs",
        "mounted": [folder for folder in _code_folders() if _is_in_a_home(folder)],
        "certificate": site.certificate_folder if site and is_given else None,
    }
    folder = FILES / "deploy" / "local"
    return {name: templates.render(folder / f"{name}.j2", **values) for name in _UNITS}


def _is_running_with_another(unit: str) -> bool:
    """Return whether the service is running, and its installed unit has other settings."""
    path = _UNIT_FOLDER / UNIT
    return Supervisor(FOLDER).runs and path.exists() and _lines(path.read_text()) != _lines(unit)


def _lines(unit: str) -> list[str]:
    """Return a unit's settings, sorted. Comments and order are no reason for a restart."""
    return sorted(line for line in unit.splitlines() if line and not line.startswith("#"))


def _install_units(units: Mapping[str, str]) -> None:
    path = _UNIT_FOLDER / UNIT
    before = _lines(path.read_text()) if path.exists() else []
    for name, text in units.items():
        private.write(_UNIT_FOLDER / name, text, mode=0o644)
    # Precompile, because the service cannot write bytecode and would compile at every start.
    if IS_CLONE:
        packages = [REPOSITORY / name for name in ("api", "common", "ops", "routing", "worker")]
        programs.run(
            [sys.executable, "-P", "-m", "compileall", "-q", *packages],
            "Could not compile Safe Route's Python files",
        )
    _systemctl("daemon-reload")
    _systemctl("enable", UNIT, _TIMER)
    _systemctl("start", _TIMER)
    if _lines(path.read_text()) != before:
        _systemctl("restart", UNIT)


def _user_exists() -> bool:
    return any(entry.pw_name == USER for entry in pwd.getpwall())


def _systemctl_succeeds(*words: str) -> bool:
    return subprocess.run(["systemctl", *words], capture_output=True, check=False).returncode == 0


def _systemctl(*words: str) -> None:
    programs.run(["systemctl", *words], f"systemctl {' '.join(words)} failed")
