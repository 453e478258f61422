"""Measure the cost of analyses, and what users notice while the model provider fails."""

import argparse
import asyncio
from pathlib import Path

from bench.ai import analyses, budget, outage, quota
from bench.ai.platform import platform
from bench.report import Result, write_result

PARTS = ("analyses", "outage", "budget", "quota")


def main() -> None:
    """Run the selected parts, and record the results if all of them ran."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", help=f"some of {', '.join(PARTS)}; all if none")
    parser.add_argument("--try", dest="is_try", action="store_true", help="record nothing")
    given = parser.parse_args()
    parts = given.parts or PARTS
    results: list[Result] = []
    if {"analyses", "outage"}.intersection(parts):
        with platform() as running:
            if "analyses" in parts:
                results += asyncio.run(analyses.measure(running))
            if "outage" in parts:
                results += asyncio.run(outage.measure(running))
    if "budget" in parts:
        results += budget.results()
    if "quota" in parts:
        results += quota.results()
    is_try = given.is_try or len(parts) < len(PARTS)
    write_result(Path(__file__).parent, "Analyses by models", results, is_try)


if __name__ == "__main__":
    main()
