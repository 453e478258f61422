"""Write this benchmark's result.json, whose parts can be measured one at a time."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bench.against import PREFIX
from bench.alerts.chaos import WHAT
from bench.report import Result, show, write_result

FALSE_ALARMS = "simulated walks: "
"""The prefix of the measures that `false_alarms` records."""
FAILOVER = "the first SMS provider "
"""The prefix of the measures that `failover` records."""


def record(results: Sequence[Result], is_try: bool) -> None:
    """Write the results to result.json, or only print them if `is_try` is true.

    Parts of the benchmark that were not run keep their earlier figures and commit ids.
    """
    if is_try:
        show("Alerts", results)
        return
    file = Path(__file__).parent / "result.json"
    before = json.loads(file.read_text()) if file.exists() else []
    write_result(file.parent, "Alerts", results)
    measured = json.loads(file.read_text())
    parts = {_part(entry) for entry in measured}
    kept = [entry for entry in before if _part(entry) not in parts]
    entries = sorted([*measured, *kept], key=_part)
    file.write_text(json.dumps(entries, indent=2, ensure_ascii=False) + "\n")


def _part(entry: dict[str, Any]) -> tuple[bool, ...]:
    measure: str = entry["measure"]
    return tuple(measure.startswith(part) for part in (PREFIX, FALSE_ALARMS, FAILOVER, WHAT))
