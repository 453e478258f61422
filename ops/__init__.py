"""The `saferoute` command, with which operators run and maintain the platform."""

import atexit
import gc
import sys

# A clone's environment keeps its Python through `git pull`, and pip has not seen the new code yet.
if sys.version_info < (3, 14):
    print(
        "saferoute: Nothing was changed, because this version needs Python 3.14. Install it, run "
        "`make .venv/.serving` in the clone (for a local profile: `make .venv/.runtime`), and try "
        "again. See docs/how-to/upgrade.md#from-150",
        file=sys.stderr,
    )
    sys.exit(2)

# A command imports up to a thousand modules. By default, the collector would scan their objects
# again and again while they load, and once more at the exit.
gc.set_threshold(50_000)
atexit.register(gc.freeze)
