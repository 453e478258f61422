"""Reads logs that another process is still writing."""

import json
from pathlib import Path
from typing import Any


def records(log: Path) -> list[dict[str, Any]]:
    """Return the complete lines of a log that has one JSON object on each line.

    A reader can see the first part of a single write, so the last line may end anywhere, even
    inside a character.
    """
    *complete, _ = log.read_bytes().split(b"\n")
    return [json.loads(line) for line in complete]
