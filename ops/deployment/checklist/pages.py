"""The check of the libraries that the pages load."""

import shlex
import sys

from common import browser_libraries
from common.settings import Settings
from ops.deployment.checklist.context import Verdicts


def libraries(_: Settings) -> Verdicts:
    """Name each library that this machine lacks, with the consequence and the cause."""
    command = shlex.join((sys.executable, "-P", "-m", "common.browser_libraries"))
    for problem in browser_libraries.problems():
        yield "warning", f"{problem}. Run `{command}` and restart the API, or rebuild your image"
