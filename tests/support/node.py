"""Install the Node packages that tests use, and our own TypeScript client."""

import fcntl
import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from common.system.paths import REPOSITORY


def run(*words: str | Path, folder: Path) -> str:
    done = subprocess.run(words, cwd=folder, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def node_modules() -> Path:
    """Run `npm ci` if the lock file has changed, and return the node_modules folder."""
    installed = REPOSITORY / "node_modules" / ".package-lock.json"
    locked = REPOSITORY / "package-lock.json"
    with locked.open() as lock:
        # Keep parallel test processes from installing at the same time.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not installed.exists() or installed.stat().st_mtime < locked.stat().st_mtime:
            command = ("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts")
            subprocess.run(command, cwd=REPOSITORY, check=True, timeout=300)
            os.utime(installed)
    return installed.parent


def built_client() -> Path:
    """Build the TypeScript client if its sources have changed, and return the folder `dist`."""
    folder, stamp = REPOSITORY / "clients/typescript", node_modules() / ".client-built"
    with (folder / "tsconfig.json").open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        sources = (*folder.glob("*.*"), REPOSITORY / "docs/reference/openapi.json")
        built_at = stamp.stat().st_mtime if stamp.exists() and (folder / "dist").exists() else 0
        if any(source.stat().st_mtime > built_at for source in sources):
            subprocess.run(
                ("npm", "run", "--silent", "build"), cwd=REPOSITORY, check=True, timeout=300
            )
            stamp.touch()
    return folder / "dist"


def install_client(folder: Path) -> None:
    """Pack the TypeScript client as npm publishes it, and unpack it into an app's folder."""
    built_client()
    with tempfile.TemporaryDirectory() as copy:
        # npm runs `prepare` in spite of --ignore-scripts, which would rewrite files in use.
        package = json.loads((REPOSITORY / "package.json").read_text()) | {"scripts": {}}
        Path(copy, "package.json").write_text(json.dumps(package))
        shutil.copytree(REPOSITORY / "clients/typescript", Path(copy, "clients/typescript"))
        archive = subprocess.check_output(("npm", "pack", "--silent"), cwd=copy, text=True).strip()
        client = folder / "node_modules" / package["name"]
        client.mkdir(parents=True)
        subprocess.run(
            ("tar", "-xf", Path(copy, archive), "--strip-components=1"), cwd=client, check=True
        )
    for name in ("@types", ".bin", *package["dependencies"]):
        (client.parent / name).symlink_to(node_modules() / name)
    (folder / "package.json").write_text('{"type": "module"}')
