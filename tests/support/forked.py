"""Start the project's programs by forking a helper process that has already imported their modules.

Forking takes a fifth of the CPU time of a fresh interpreter. The children are still real processes,
with their own environment, session and signals.
"""

import multiprocessing
import os
import runpy
import signal
import subprocess
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path

from common.settings import settings

forks = multiprocessing.get_context("forkserver")
forks.set_forkserver_preload(["tests.support.preloaded"])


class Forked:
    """A running process, with the part of `subprocess.Popen`'s interface that tests use."""

    def __init__(
        self,
        run: Callable[[], object],
        *words: str,
        environment: Mapping[str, str],
        stdout: Path | None = None,
        stderr: Path,
    ) -> None:
        """Call `run` in a new process whose `sys.argv` is `words`.

        If `stdout` is None, the output goes to a pipe that `first_line` reads.
        """
        self._output, output_writer = forks.Pipe(duplex=False)
        place = stdout or output_writer
        given = (run, words, dict(environment), Path.cwd(), place, stderr)
        # Make the child a daemon process, so that it is terminated when the test run ends.
        self._process = forks.Process(target=_run, args=given, daemon=True)
        self._process.start()
        output_writer.close()

    @property
    def pid(self) -> int:
        assert self._process.pid is not None
        return self._process.pid

    @property
    def returncode(self) -> int | None:
        """Return the exit code, which is negative if a signal ended the process, or None if the
        process is still running.
        """
        return self._process.exitcode

    def poll(self) -> int | None:
        return self.returncode

    def first_line(self) -> str:
        """Return the first line of stdout, or "" if the process ends without one."""
        with open(self._output.fileno(), closefd=False) as output:
            return output.readline()

    def send_signal(self, number: signal.Signals) -> None:
        if self.returncode is None:
            # The helper process reports an exit only after it has reaped the child.
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)

    def wait(self, timeout: float | None = None) -> int:
        self._process.join(timeout)
        if self.returncode is None:
            raise subprocess.TimeoutExpired(self._process.name, timeout or 0)
        self._output.close()
        return self.returncode


def main_of(module: str) -> Callable[[], object]:
    """Return a function that runs a module like `python -m`."""
    return partial(runpy.run_module, module, run_name="__main__", alter_sys=True)


def _run(
    run: Callable[[], object],
    words: tuple[str, ...],
    environment: dict[str, str],
    folder: Path,
    stdout: Path | multiprocessing.connection.Connection,
    stderr: Path,
) -> None:
    os.setsid()
    for number, place in ((1, stdout), (2, stderr)):
        with place.open("ab") if isinstance(place, Path) else place as stream:
            os.dup2(stream.fileno(), number)
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    settings.cache_clear()
    sys.argv = list(words)
    run()
