"""Measure the capacity planner's errors: calibrate it, then test it on three other workloads."""

import json
from pathlib import Path
from typing import Any

from bench.harness.processes import saferoute
from bench.harness.profile import local_profile
from bench.report import Result, write_result, write_rows

HERE = Path(__file__).parent
SECONDS = 60
MIXES = {
    "many watchers": [
        *("--users", "20000", "--set", "watchers_a_walk=8", "--set", "positions_a_minute=60"),
    ],
    "many positions": [
        *("--users", "80000", "--set", "positions_a_minute=30", "--set", "positions_a_post=3"),
        *("--set", "watchers_a_walk=0.5"),
    ],
    "many searches": [
        *("--users", "80000", "--set", "searches_a_walk=8", "--set", "reads_a_walk=25"),
    ],
}


def plan(profile: dict[str, str], *words: str) -> dict[str, Any]:
    """Run `saferoute plan`, print its notes, and return its JSON output."""
    found: dict[str, Any] = json.loads(saferoute(profile, "plan", *words, "--json"))
    for note in found["notes"]:
        print(note)
    return found


def compared(mix: str, row: dict[str, Any]) -> Result:
    """Return the error of one forecast quantity, in percent."""
    return Result(
        f"{mix}: {row['quantity']}, {row['predicted']:.3g} for {row['measured']:.3g}",
        abs(row["error_percent"]),
        "%",
        goal=row["goal"].replace("within", "<=").removesuffix(" %") or None,
    )


def largest_errors(results: list[Result]) -> list[Result]:
    """Return the worst forecast of CPU and the worst of latency, over all mixes."""
    return [
        Result(f"largest error: {kind}", max(r.value for r in results if suffix in r.measure), "%")
        for kind, suffix in (("cores", "_cores,"), ("latency", "_p99_ms,"))
    ]


def main() -> None:
    """Measure and write the result."""
    with local_profile() as profile:
        costs = plan(profile, "calibrate")["rows"]
        results = [
            compared(mix, row)
            for mix, words in MIXES.items()
            for row in plan(profile, "validate", "--seconds", str(SECONDS), *words)["rows"]
        ]
    write_rows(HERE / "costs.json", costs)
    write_result(HERE, "Errors of forecasts", results + largest_errors(results))


if __name__ == "__main__":
    main()
