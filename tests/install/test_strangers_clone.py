"""A stranger has neither the git history nor the data files, and must still get a green run."""

import os
import re
import shutil
import subprocess
import sys

from common.browser_libraries import VENDOR
from common.system.paths import REPOSITORY
from tests.support.source_files import source_files

CLONE = """
    git init --quiet
    git add .
    git -c user.name=A -c user.email=a@mail.example commit --quiet -m First
    git clone --quiet --depth 1 "file://$PWD" ../clone
"""


def test_a_shallow_clone_without_the_data_files_skips_every_test_that_needs_them(tmp_path):
    for name in source_files():
        (tmp_path / "origin" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(REPOSITORY / name, tmp_path / "origin" / name)
    environment = {"PATH": os.environ["PATH"], "CI": "true"}
    subprocess.run(["sh", "-ec", CLONE], cwd=tmp_path / "origin", env=environment, check=True)
    # Copy the browser libraries, which pytest would otherwise download again.
    shutil.copytree(VENDOR, tmp_path / "clone" / "web" / "vendor", dirs_exist_ok=True)
    options = ["--assert=plain", f"--basetemp={tmp_path / 'run'}", "--tb=line", "-q"]
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-m", "outside and not machines", *options],
        cwd=tmp_path / "clone",
        env=environment,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout[-4000:]
    last_line = done.stdout.splitlines()[-1]
    assert re.match(r"Skipped (\d+) of \1 tests", last_line)
    assert "need the whole git history" in last_line
    assert "need the folder" in last_line
