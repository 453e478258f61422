"""Run external programs to completion."""

import os
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from ops.shared.errors import OperatorError


def run(
    command: Sequence[str | Path],
    failure: str,
    *,
    user: str | None = None,
    env: Mapping[str, str] | None = None,
    folder: Path | None = None,
    stdin: str | None = None,
) -> str:
    """Run a program and return its standard output.

    If it fails, raise OperatorError with a message that begins with `failure`. If we are root, the
    program runs as `user`; otherwise `user` is ignored.
    """
    other = user if os.geteuid() == 0 else None
    process = subprocess.run(
        command,
        input=stdin,
        capture_output=True,
        text=True,
        check=False,
        cwd=folder or "/",
        env=env,
        user=other,
        group=other,
        extra_groups=[] if other else None,
    )
    if process.returncode:
        raise OperatorError(f"{failure}: {_reason(process)}")
    return process.stdout


def owner(folder: Path) -> str | None:
    """Return the user as whom root runs a program on this folder, or None if we are not root."""
    return folder.owner() if os.geteuid() == 0 else None


def as_user(user: str, capabilities: Sequence[str], *options: str) -> list[str]:
    """Return the command prefix that lets root run a program as `user` with these capabilities."""
    listed = ",".join(f"+{name}" for name in capabilities)
    return [
        *("setpriv", f"--reuid={user}", f"--regid={user}", "--init-groups"),
        *(f"--inh-caps={listed}", f"--ambient-caps={listed}", *options, "--"),
    ]


def _reason(process: subprocess.CompletedProcess[str]) -> str:
    """Return the likely reason for a failure: the first line of stderr, or else the last line of
    stdout, or else the exit code.
    """
    if complaints := process.stderr.strip():
        return complaints.splitlines()[0]
    said = process.stdout.strip()
    return said.splitlines()[-1] if said else f"exit code {process.returncode}"
