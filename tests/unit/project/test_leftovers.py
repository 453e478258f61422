"""An interrupted run of the tests leaves no process behind."""

import signal
import subprocess
from uuid import uuid4

from tests.support import leftovers
from tests.support.postgres import RUN_FOLDER
from tests.support.waiting import MAX_WAIT_S


def test_only_the_processes_of_the_ended_run_are_killed(tmp_path):
    (folder := tmp_path / str(uuid4())).mkdir()
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    waits = ["/bin/sh", "-c", "echo; read line"]
    with (
        subprocess.Popen(waits, env={RUN_FOLDER: str(folder)}, **pipes) as left,
        subprocess.Popen(waits, **pipes) as other,
    ):
        left.stdout.readline()
        leftovers.remove(folder)
        assert (left.wait(MAX_WAIT_S), other.poll()) == (-signal.SIGKILL, None)
    assert not folder.exists()
