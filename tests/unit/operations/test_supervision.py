"""A real supervisord never gives a program up, and answers several threads at once."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ops.servers.supervision import Program, Supervisor, configuration
from tests.support.waiting import wait_for

NAMES = ("wanted", "unwanted")


def test_concurrent_calls_succeed_and_keep_the_working_directory(tmp_path: Path) -> None:
    folder = tmp_path / ("long" * 30)  # This exceeds the length limit of a socket's path.
    folder.symlink_to(tmp_path)
    supervisor, here = Supervisor(folder), Path.cwd()
    assert not supervisor.runs
    supervisor.start(configuration(folder, []), {})
    try:
        with ThreadPoolExecutor(8) as pool:
            found = set(pool.map(lambda _: (supervisor.runs, Path.cwd()), range(40)))
    finally:
        supervisor.stop()
    assert found == {(True, here)}


@pytest.fixture
def failing(tmp_path: Path) -> Iterator[Supervisor]:
    """Yield a supervisord whose programs exit at once until the file `room` exists."""
    command = ("/bin/sh", "-c", "test -e room && exec sleep 600")
    programs = [Program(name, command, directory=tmp_path) for name in NAMES]
    supervisor = Supervisor(tmp_path)
    supervisor.start(configuration(tmp_path, programs), {})
    try:
        yield supervisor
    finally:
        supervisor.stop()


def test_a_program_returns_after_a_lasting_fault_unless_it_was_stopped(failing: Supervisor) -> None:
    for name in NAMES:
        failing.start_process(name)
    wait_for(lambda: failing.has_failed("unwanted"), "a waiting command sees the failure")
    failing.stop_process("unwanted")
    log = failing.log("supervisor")
    wait_for(lambda: log.read_text().count("gave up: wanted") == 2, "a second round")
    (failing.folder / "room").touch()
    wait_for(lambda: failing.is_working("wanted"), "its return")
    assert failing.process("unwanted").state == "STOPPED"
