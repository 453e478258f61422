"""The raw measurements of a benchmark's parts, in its folder `measured`."""

import json
from pathlib import Path
from typing import Any

Measured = dict[str, Any]


def save(folder: Path, part: str, measured: Measured, origin: Measured) -> None:
    """Write a part's measurements to a JSON file, with each load step on its own line."""
    lines = []
    for key, value in (origin | measured).items():
        text = json.dumps(value)
        if isinstance(value, list):
            text = "[\n    " + ",\n    ".join(map(json.dumps, value)) + "\n  ]"
        lines.append(f'  "{key}": {text}')
    (folder / "measured").mkdir(parents=True, exist_ok=True)
    (folder / "measured" / f"{part}.json").write_text("{\n" + ",\n".join(lines) + "\n}\n")


def load(folder: Path, part: str) -> Measured | None:
    """Return a part's stored measurements, or None if it has never run."""
    path = folder / "measured" / f"{part}.json"
    return json.loads(path.read_text()) if path.exists() else None
