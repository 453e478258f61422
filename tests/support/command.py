"""Runs the `saferoute` command for tests, in a child process or in this one."""

import contextlib
import importlib
import io
import os
import signal
import subprocess
import sys
import tempfile
from itertools import count
from pathlib import Path

import psycopg
import pytest

from common.settings import settings
from ops.command import main
from tests.support.forked import Forked, forks
from tests.support.postgres import quick_verifier


def saferoute(*arguments: object, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run `saferoute` in a child process and wait for it, ignoring the machine's settings file."""
    with tempfile.TemporaryDirectory() as folder:
        stdout, stderr = Path(folder) / "stdout", Path(folder) / "stderr"
        process = _start(arguments, environment, stdout, stderr)
        code = process.wait()
        return subprocess.CompletedProcess(arguments, code, stdout.read_text(), stderr.read_text())


def start_saferoute(*arguments: object, **environment: str) -> Forked:
    """Start the command without waiting, so that a test can kill it. Its output is discarded."""
    return _start(arguments, environment, Path(os.devnull), Path(os.devnull))


def _start(
    arguments: tuple[object, ...], environment: dict[str, str], stdout: Path, stderr: Path
) -> Forked:
    words = ["saferoute", *map(str, arguments)]
    known = {**os.environ, "SAFEROUTE_ENV_FILE": os.devnull, **environment}
    return Forked(main, *words, environment=known, stdout=stdout, stderr=stderr)


def owners_environment(db: psycopg.Connection) -> dict[str, str]:
    """Set a password for `saferoute_owner`, and return the environment variables with which the
    `saferoute` command connects to this database.
    """
    db.execute(f"alter role saferoute_owner password '{quick_verifier('owner')}'")
    db.commit()
    return {
        "SAFEROUTE_DATABASE_HOSTS": f"{db.info.host}:{db.info.port}",
        "SAFEROUTE_DATABASE": db.info.dbname,
        "SAFEROUTE_OWNER_PASSWORD": "owner",
    }


class _Terminal(io.StringIO):
    """A terminal that holds the answer which an operator types."""

    def isatty(self) -> bool:
        return True


def saferoute_here(
    *arguments: object, stdin: str = "", is_terminal: bool = False, **environment: str | None
) -> subprocess.CompletedProcess[str]:
    """Run `saferoute` in the test's own process, which saves a second of imports.

    Do not call this concurrently, because it replaces the process's environment and standard
    streams. Uncaught exceptions propagate. Keyword arguments set environment variables, and a value
    of None removes the variable.
    """
    words = ["saferoute", *map(str, arguments)]
    out, err = io.StringIO(), io.StringIO()
    code: object = 0
    with (
        pytest.MonkeyPatch.context() as patch,
        contextlib.redirect_stdout(out),
        contextlib.redirect_stderr(err),
    ):
        patch.setattr(sys, "argv", words)
        patch.setattr(sys, "stdin", _Terminal(stdin) if is_terminal else io.StringIO(stdin))
        for key, value in {"SAFEROUTE_ENV_FILE": os.devnull, **environment}.items():
            if value is None:
                patch.delenv(key, raising=False)
            else:
                patch.setenv(key, value)
        settings.cache_clear()
        try:
            main()
        except SystemExit as end:
            code = end.code or 0
        finally:
            settings.cache_clear()
    return subprocess.CompletedProcess(words, code, out.getvalue(), err.getvalue())


def saferoute_killed(at: str, *arguments: object, call: int = 1, **environment: str) -> None:
    """Run `saferoute` in a child process, and kill it when it calls the function named by `at`.

    `at` is a dotted path within the package `ops`, such as `people.proof.replicas`. `call`
    selects which call of that function kills the process; the default is the first.
    """
    process = forks.Process(
        target=_run_until, args=(at, call, arguments, dict(os.environ) | environment)
    )
    process.start()
    process.join()
    assert process.exitcode == -signal.SIGKILL, f"it did not come to {at}: {process.exitcode}"


def _run_until(at: str, call: int, arguments: tuple[object, ...], known: dict[str, str]) -> None:
    os.environ.clear()  # The fork server keeps the environment of the test that started it.
    module, _, name = at.rpartition(".")
    place = importlib.import_module(f"ops.{module}")
    function, calls = getattr(place, name), count(1)

    def killed(*words: object, **options: object) -> object:
        if next(calls) == call:
            os.kill(os.getpid(), signal.SIGKILL)
        return function(*words, **options)

    setattr(place, name, killed)
    done = saferoute_here(*arguments, **known)
    print(done.stderr, file=sys.stderr)
