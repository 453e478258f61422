"""Control a local installation's supervisord through its Unix socket.

Each installation has its own supervisord, whose socket is in the installation's state folder.
"""

import contextlib
import fcntl
import getpass
import os
import sys
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from http.client import HTTPException
from pathlib import Path
from signal import SIGCONT
from typing import Any, NoReturn
from xmlrpc.client import Fault

from supervisor.xmlrpc import Faults

from common.system import supervisord
from common.system.paths import FILES
from ops.servers import programs, templates
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError

_TEMPLATE = FILES / "deploy" / "supervisord.conf.j2"
REVIVER = "reviver"
"""See reviver.py. It is a part of the supervision, and not one of the installation's programs."""
_PRIORITY_OF_EXTRAS = 50  # They stop after the gateway, and before the servers.
_SECONDS_TO_START = 60  # A worker that has run this long is assumed to be ready.
_LOG_END = 2**16  # This many bytes at the end of a log are searched for the "ready" line.
_SECONDS_TO_STOP = 90  # Must exceed every program's stopwaitsecs.


@dataclass(frozen=True)
class Program:
    """A program that runs on a host: its name, its command line and the user that it runs as."""

    name: str
    command: tuple[str | Path, ...]
    user: str | None = None
    """The system user that runs the program, or None for Safe Route's own user."""
    environment: dict[str, str] = field(default_factory=dict)
    stop_signal: str = "TERM"
    stop_s: int = 20
    """Seconds between the stop signal and SIGKILL."""
    directory: Path = Path("/")
    priority: int | None = None
    """supervisord stops the highest priority first. The default follows the start order."""
    is_extra: bool = False
    """Whether supervisord keeps it out of its kind's group. It restarts a group as a whole if a
    member is added or removed, and likewise a program whose place in the order changes.
    """

    @property
    def group(self) -> str:
        """The kind of program: its name up to the first hyphen."""
        return self.name.partition("-")[0]

    @property
    def is_ours(self) -> bool:
        """Whether the program runs the platform's own code."""
        return self.group in ("routing", "api", "sos", "live", "worker")


def configuration(
    folder: Path,
    wanted: Sequence[Program],
    *,
    python: str | Path = sys.executable,
    like_systemd: bool = False,
) -> str:
    """Render supervisord's configuration. Simulated hosts of a cluster set `like_systemd`."""
    groups: dict[str, list[str]] = {}
    wanted = [each for each in wanted if not each.is_extra] + [
        replace(each, priority=_PRIORITY_OF_EXTRAS) for each in wanted if each.is_extra
    ]
    for program in wanted:
        if (like_systemd or "-" in program.name) and not program.is_extra:
            groups.setdefault(program.group, []).append(program.name)
    values = {"folder": folder, "programs": wanted, "groups": groups, "like_systemd": like_systemd}
    return templates.render(
        _TEMPLATE, caller=getpass.getuser(), python=python, reviver=REVIVER, **values
    )


@dataclass(frozen=True)
class Process:
    """A program of the local installation, with the state that supervisord reports for it."""

    name: str
    state: str
    pid: int
    seconds: int
    group: str

    @property
    def runs(self) -> bool:
        """Whether the program is running or starting."""
        return self.state in ("RUNNING", "STARTING", "BACKOFF")

    @property
    def is_given_up(self) -> bool:
        """Whether it has failed to start four times, and waits for the reviver."""
        return self.state == "FATAL"


@dataclass(frozen=True)
class Supervisor:
    """The supervisord whose socket, pid file and logs are in `folder`."""

    folder: Path
    inside: tuple[str, ...] = ()
    """A command prefix that starts supervisord in another environment, such as a simulated host."""

    @property
    def runs(self) -> bool:
        """Whether supervisord responds."""
        try:
            self._call("getState")
        except OSError, HTTPException:
            return False
        return True

    @property
    def configuration(self) -> str | None:
        """The configuration that was last written, if any."""
        path = self._configuration_file
        return path.read_text() if path.exists() else None

    @property
    def _configuration_file(self) -> Path:
        return self.folder / "supervisord.conf"

    def start(
        self, configuration: str, variables: Mapping[str, str], without: Collection[str] = ()
    ) -> None:
        """Start supervisord in the background.

        It inherits our environment, except the names in `without`, and also gets `variables`.
        """
        self._foreground_mark.unlink(missing_ok=True)
        log = f"see {self.log('supervisor')}"
        programs.run(
            self._prepare(configuration),
            f"supervisord did not start ({log})",
            folder=self.folder,
            env=_environment(variables, without),
        )
        wait(lambda: self.runs, 15, f"supervisord does not answer; {log}")

    def replace_this_process(
        self, configuration: str, variables: Mapping[str, str], without: Collection[str] = ()
    ) -> NoReturn:
        """Replace this process with supervisord, running in the foreground.

        The arguments are the same as those of `start`.
        """
        command = [*self._prepare(configuration), "--nodaemon"]
        self._foreground_mark.touch()
        os.chdir(self.folder)
        os.execve(command[0], command, _environment(variables, without))  # noqa: S606

    @property
    def is_in_foreground(self) -> bool:
        """Whether supervisord was last started in the foreground, by systemd or a container.

        In that case we must not stop it, because we could not start it again.
        """
        return self._foreground_mark.exists()

    @property
    def _foreground_mark(self) -> Path:
        return self.folder / "supervisor.foreground"

    def _prepare(self, configuration: str) -> list[str]:
        """Write the configuration, and return the command that starts supervisord with it."""
        (self.folder / "logs").mkdir(exist_ok=True)
        self._configuration_file.write_text(configuration)
        program = (*self.inside, sys.executable, "-m", "supervisor.supervisord")
        return [*program, "-c", str(self._configuration_file)]

    def stop(self, at_once: Iterable[str] = ()) -> None:
        """Stop all programs in reverse start order, then supervisord itself.

        The programs in `at_once` are an exception to that order: they all get their stop signal
        first, at the same time.
        """
        for name in at_once:
            self.stop_process(name, wait=False)
        self._call("shutdown")
        pid = self.folder / "supervisor.pid"
        why_not = f"supervisord did not stop in time. See {self.log('supervisor')}."
        wait(lambda: not pid.exists(), _SECONDS_TO_STOP, why_not)

    def affected_by(self, configuration: str) -> list[str]:
        """Return the running programs that `update` would restart or remove.

        supervisord compares the parsed settings, so a changed comment affects nothing.
        """
        before = self.configuration
        self._configuration_file.write_text(configuration)
        try:
            [[_, changed, removed]] = self._call("reloadConfig")
        finally:
            self._configuration_file.write_text(before or "")
        affected = (*changed, *removed)
        return [each.name for each in self.processes() if each.runs and each.group in affected]

    def update(self, configuration: str) -> None:
        """Apply a new configuration. Unchanged programs keep running, and new ones stay stopped."""
        self._configuration_file.write_text(configuration)
        running = [process.name for process in self.processes() if process.runs]
        [[added, changed, removed]] = self._call("reloadConfig")
        for group in (*changed, *removed):
            self._call("stopProcessGroup", group)
            self._call("removeProcessGroup", group)
        for group in (*changed, *added):
            self._call("addProcessGroup", group)
        remaining = {process.name for process in self.processes()}
        for name in running:
            if name in remaining:
                self.start_process(name)

    def start_process(self, name: str) -> bool:
        """Start a program without waiting for it. Return False if it was already running."""
        try:
            self._call_for("startProcess", name, False)
        except Fault as fault:
            if fault.faultCode == Faults.ALREADY_STARTED:
                return False
            raise OperatorError(
                f"Could not start the program {name}: {fault.faultString}"
            ) from fault
        return True

    def stop_process(self, name: str, *, wait: bool = True) -> None:
        """Stop a program and, if `wait` is true, wait until it has exited.

        Do nothing if the program is unknown or already stopped.
        """
        if self._stop(name, wait=wait):
            return
        with self._turn():
            while not self._stop(name, wait=wait):
                # supervisord cannot stop a program between two starts, so it would come back.
                with contextlib.suppress(Fault):
                    self._call_for("startProcess", name, True)

    def _stop(self, name: str, *, wait: bool) -> bool:
        """Stop a program, and return whether it will stay stopped."""
        try:
            self._call_for("stopProcess", name, wait)
        except Fault as fault:
            if fault.faultCode == Faults.NOT_RUNNING:
                return self.process(name).state in ("STOPPED", "STOPPING", "UNKNOWN")
            if fault.faultCode != Faults.BAD_NAME:
                raise
        return True

    def revive(self, name: str) -> None:
        """Start a program if supervisord has given it up, and nobody has stopped it since."""
        with self._turn(), contextlib.suppress(OperatorError):
            if self.process(name).is_given_up:
                self.start_process(name)

    def signal_process(self, name: str, signal: str) -> None:
        """Send a signal, such as HUP, to a running program."""
        self._call_for("signalProcess", name, signal)

    def thaw(self, name: str) -> None:
        """Let a program and its children go on, if a signal has stopped them."""
        if pid := self.process(name).pid:
            _thaw(pid)

    def process(self, name: str) -> Process:
        """Return the state of one program."""
        return _process(self._call_for("getProcessInfo", name))

    def processes(self) -> list[Process]:
        """Return the state of every program, in start order."""
        entries = self._call("getAllProcessInfo")
        return [_process(entry) for entry in entries if entry["name"] != REVIVER]

    def is_working(self, name: str) -> bool:
        """Return whether a program is running. A worker must also have logged that it is ready."""
        if not self.runs:
            return False
        process = self.process(name)
        if process.state != "RUNNING" or not name.startswith("worker-"):
            return process.state == "RUNNING"
        # Assume that a long-running worker is ready, because log rotation may have removed its
        # "ready" line.
        return process.seconds > _SECONDS_TO_START or self._has_logged_ready(process)

    def has_failed(self, name: str) -> bool:
        """Return whether a started program has exited, and is not being restarted just now."""
        return not self.process(name).runs

    def last_words(self, name: str) -> str:
        """Return a program's state and last log line, for an error message."""
        path = self.log(name)
        lines = path.read_text(errors="replace").splitlines() if path.exists() else []
        last = lines[-1] if lines else "its log is empty"
        process = self.process(name)
        if lines and process.runs and time.time() - path.stat().st_mtime > process.seconds + 2:
            last = "it has logged nothing since it started, so the machine may be too busy"
        return f"{process.state.lower()}: {last} (see {path})"

    def _has_logged_ready(self, process: Process) -> bool:
        with self.log(process.name).open("rb") as stream:
            stream.seek(max(0, stream.seek(0, os.SEEK_END) - _LOG_END))
            lines = stream.read().decode(errors="replace").splitlines()
        said = f'"message":"ready","pid":{process.pid}}}'
        return any(line.endswith(said) for line in lines)

    def wait(self, name: str, is_there: Callable[[], bool], seconds: float = 60) -> None:
        """Wait until `is_there()` is true.

        Raise OperatorError after `seconds`, or as soon as the program `name` has failed.
        """
        words = partial(self.last_words, name)
        wait(
            is_there,
            seconds,
            lambda: f"The program {name} did not become ready. It is {words()}",
            partial(self.has_failed, name),
        )

    def log(self, name: str) -> Path:
        """Return the log file of a program, or of `supervisor`."""
        return self.folder / "logs" / f"{name}.log"

    @contextlib.contextmanager
    def _turn(self) -> Iterator[None]:
        """Keep the reviver from starting a program that a command has just stopped.

        The lock is on a folder, so it needs no room on the disk.
        """
        handle = os.open(self.folder / "logs", os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.flock(handle, fcntl.LOCK_EX)
            yield
        finally:
            os.close(handle)

    def _call_for(self, method: str, name: str, *arguments: object) -> Any:
        """Call a method for a program, which is in the group of its kind or in one of its own."""
        try:
            return self._call(method, f"{name.partition('-')[0]}:{name}", *arguments)
        except Fault as fault:
            if fault.faultCode != Faults.BAD_NAME:
                raise
        return self._call(method, name, *arguments)

    def _call(self, method: str, *arguments: object) -> Any:
        # supervisord binds the resolved path, so that one fits the length limit for Unix sockets.
        url = f"unix://{self.folder.resolve()}/supervisor.sock"
        return supervisord.call(url, method, *arguments)


def _thaw(pid: int) -> None:
    """Follow the children, because each of PostgreSQL's has its own process group."""
    with contextlib.suppress(OSError):
        os.kill(pid, SIGCONT)
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            for child in children.read_text().split():
                _thaw(int(child))


def _environment(variables: Mapping[str, str], without: Collection[str]) -> dict[str, str]:
    """Return the environment of supervisord, which its programs inherit."""
    inherited = {name: value for name, value in os.environ.items() if name not in without}
    # Keep packages in the working directory from shadowing ours. `python -P` would do the same,
    # but an upgrade that changes the programs' commands must restart them all at once.
    return {**inherited, **variables, "PYTHONSAFEPATH": "1"}


def _process(entry: Mapping[str, Any]) -> Process:
    is_up = entry["pid"] != 0
    return Process(
        name=entry["name"],
        state=entry["statename"],
        pid=entry["pid"],
        group=entry["group"],
        seconds=entry["now"] - entry["start"] if is_up else 0,
    )
