"""Measure the lane for alarms during a flood, and what more stateless hosts add."""

import argparse
import signal
import sys
from pathlib import Path

from bench.report import update_result
from bench.scale_out.flood import flood
from bench.scale_out.hosts import hosts

PARTS = {"flood": flood, "hosts": hosts}


def main() -> None:
    """Measure the chosen parts, and write the result."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=PARTS, help="one part")
    only = parser.parse_args().only
    # Exit normally on SIGTERM, so that the servers are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    for part in [only] if only else PARTS:
        update_result(Path(__file__).parent, "Scaling out", PARTS[part]())


if __name__ == "__main__":
    main()
