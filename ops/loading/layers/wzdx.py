"""Read a feed in the Work Zone Data Exchange format, the US standard for road works.

It is written for drivers. Only an event's lanes say whether walkers are concerned.
"""

import json
from dataclasses import replace
from typing import Any

from ops.loading.layers.register import Register

NOTE = "This is a WZDx feed, so only the work zones whose sidewalks are all closed count."


def is_feed(register: Register) -> bool:
    """Return whether the columns are those of version 4, or of an earlier one."""
    headings = register.columns.keys()
    return "core_details" in headings or {"vehicle_impact", "start_date"} <= headings


def flattened(register: Register) -> Register:
    """Give the core details columns of their own, as they had before version 4."""
    details = [_parsed(text, dict) for text in register.columns.get("core_details", ())]
    keys = dict.fromkeys(key for each in details for key in each)
    added = {key: [str(each.get(key) or "") for each in details] for key in keys}
    return replace(register, columns=register.columns | added)


def closes_to_walkers(register: Register) -> list[bool]:
    """Return for each event of a flattened feed whether it leaves walkers no way."""
    empty = [""] * len(register.labels)
    events = (register.columns.get(key, empty) for key in ("event_type", "event_status", "lanes"))
    return [
        kind != "detour" and status not in ("cancelled", "completed") and _has_no_sidewalk(lanes)
        for kind, status, lanes in zip(*events, strict=True)
    ]


def _has_no_sidewalk(lanes: str) -> bool:
    states = {
        str(lane.get("status") or lane.get("lane_status"))
        for lane in _parsed(lanes, list)
        if isinstance(lane, dict) and "sidewalk" in (lane.get("type"), lane.get("lane_type"))
    }
    return states == {"closed"}


def _parsed[T](text: str, kind: type[T]) -> T:
    """Return the JSON in a field, or an empty value if the field holds anything else."""
    try:
        value: Any = json.loads(text)
    except ValueError, RecursionError:
        return kind()
    return value if isinstance(value, kind) else kind()
