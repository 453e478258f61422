"""Removes the servers and files that a killed or interrupted run of the tests has left behind."""

import contextlib
import os
import shutil
import subprocess
import sys
from pathlib import Path
from uuid import uuid4

import psutil

from tests.support.postgres import RUN_FOLDER


def remember_installation(settings_file: Path) -> None:
    """Record a local installation, whose data lie outside the run's folder."""
    if folder := os.environ.get(RUN_FOLDER):
        Path(folder, f"{uuid4()}.installation").symlink_to(settings_file)


def remove(folder: Path) -> None:
    """Kill the processes of the run with this folder, and delete its files."""
    for process in psutil.process_iter():
        with contextlib.suppress(psutil.Error):
            # Redis overwrites its command line and its environment.
            cwd = process.cwd() if process.name() == "redis-server" else ""
            if folder.name in " ".join([cwd, *process.cmdline(), *process.environ().values()]):
                for member in (process, *process.children(recursive=True)):
                    with contextlib.suppress(psutil.Error):
                        member.kill()
    for link in folder.glob("*.installation"):
        if link.exists():
            clean = [Path(sys.executable).with_name("saferoute"), "stack", "clean", "--yes"]
            environment = {"PATH": os.environ["PATH"], "SAFEROUTE_ENV_FILE": str(link.readlink())}
            subprocess.run(clean, env=environment, capture_output=True, check=False)
    shutil.rmtree(folder, ignore_errors=True)
