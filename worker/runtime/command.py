"""Runs the `saferoute` command in a subprocess, for maintenance and exports."""

import subprocess
import sys


def saferoute(
    *words: str, timeout_s: float, stdin: str = "", ends_with_us: bool = False
) -> subprocess.CompletedProcess[str]:
    """Run `saferoute` with `stdin` as its input, and wait. Raises subprocess.TimeoutExpired.

    The command and its children, such as pgBackRest and pg_dump, get a lower CPU priority.
    """
    line = ["nice", sys.executable, "-P", "-c", "from ops.command import main; main()", *words]
    if ends_with_us:
        line = ["setpriv", "--pdeathsig", "KILL", *line]
    return subprocess.run(
        line, input=stdin, capture_output=True, text=True, check=False, timeout=timeout_s
    )
