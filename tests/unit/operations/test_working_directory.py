"""Packages in the working directory do not shadow ours. The wheel's test has `saferoute run`."""

import sys
from pathlib import Path

import pytest

from ops.servers.supervision import Program, Supervisor, configuration
from tests.support.shadowing import write_shadowing_packages
from tests.support.waiting import wait_for
from worker.runtime.command import saferoute


def test_a_worker_runs_our_command(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_shadowing_packages(tmp_path)
    monkeypatch.chdir(tmp_path)
    done = saferoute("--version", timeout_s=60)
    assert done.stdout.startswith("saferoute "), done.stderr


def test_supervisord_runs_our_programs(tmp_path: Path) -> None:
    write_shadowing_packages(tmp_path)
    command = (sys.executable, "-m", "ops.ai.stand_in", "--help")
    supervisor = Supervisor(tmp_path)
    supervisor.start(configuration(tmp_path, [Program("help", command, directory=tmp_path)]), {})
    try:
        supervisor.start_process("help")
        assert "usage" in wait_for(supervisor.log("help").read_text, "the program's output").lower()
    finally:
        supervisor.stop()
