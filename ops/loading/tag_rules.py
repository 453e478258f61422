"""Read what OSM tags mean. The tables core.meanings and core.tag_limits explain the names."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any, Protocol

import psycopg

from ops.shared.errors import OperatorError

Values = frozenset[str]
"""The values that have a meaning which is bound to one key."""

_QUERIES = (
    "select meaning, key, value from core.tag_meanings",
    "select name, amount from core.tag_limits",
    "select word, speed_kmh from core.implied_speeds",
    "select season, array[first_month, last_month] from core.seasons",
    "select country, highway from core.walking_defaults",
)


class Tags(Protocol):
    """The tags of an OSM object: a dict, or pyosmium's tag list, which is used without copying."""

    def get(self, key: str, /) -> str | None:
        """Return a tag's value, or None."""


class TagSet(dict[str, set[str]]):
    """The tags that have one meaning, as their values by key."""

    def matches(self, tags: Tags) -> bool:
        """Return whether an object has one of these tags."""
        for key in self:
            if (value := tags.get(key)) and (value in self[key] or "*" in self[key]):
                return True
        return False

    def matches_part(self, tags: Tags) -> bool:
        """Like `matches`, but one value of a list such as "gate;stile" is enough."""
        for key in self:
            if (value := tags.get(key)) and self[key] & {"*", *map(str.strip, value.split(";"))}:
                return True
        return False


@dataclass(frozen=True, eq=False, slots=True)
class Rules:
    """The meanings and limits with which one import reads a map."""

    walkable: Values
    walkable_if_allowed: Values
    path: Values
    through_road: Values
    allowed: Values
    private: Values
    forbidden: Values
    customers: TagSet
    fee: TagSet
    no_fee: Values
    right_of_way: TagSet
    winter_only: TagSet
    motor_road: TagSet
    not_in_use: TagSet
    dangerous: TagSet
    hard_trail: TagSet
    easy_trail: TagSet
    expressway: TagSet
    trunk_road: TagSet
    busy_road: TagSet
    sidewalk: Values
    no_sidewalk: Values
    separate_sidewalk: TagSet
    unlit: Values
    lit_part_night: Values
    wall: Values
    gate: Values
    emergency_exit: TagSet
    business: TagSet
    park: TagSet
    enclosed: TagSet
    grounds: TagSet
    private_grounds: TagSet
    usually_restricted: TagSet
    for_vehicles: TagSet
    mall: TagSet
    place_of_help: TagSet
    obstacle: TagSet
    open_building: Values
    lift: TagSet
    out_of_order: TagSet
    conveyor: TagSet
    steps: TagSet
    wheelchair_ramp: TagSet
    stile: TagSet
    ladder: TagSet
    raised_kerb: TagSet
    low_kerb: TagSet
    narrow: TagSet
    unfit_for_wheels: TagSet
    fit_for_wheels: TagSet
    difficult_for_wheels: TagSet
    smooth: TagSet
    doubtful_for_wheels: TagSet
    no_entrance: Values
    closed_entrance: Values
    public_entrance: Values
    fence: Values
    gap_in_fence: Values
    woods: TagSet
    cemetery: TagSet
    parkland: TagSet
    industrial: TagSet
    car_park: TagSet
    parking_building: TagSet
    parking_aisle: TagSet
    roundabout: TagSet
    underground: TagSet
    covered: TagSet
    staffed: TagSet
    empty_at_night: Values
    public_road: Values

    deepest_ford_m: float
    highest_kerb_m: float
    narrowest_passage_m: float
    ample_passage_m: float
    steepest_slope_percent: float
    gentle_slope_percent: float
    longest_underpass_m: float
    longest_busy_underpass_m: float
    expressway_kmh: float
    wide_road_lanes: float
    wide_road_kmh: float
    largest_estate_m: float
    lamps_off_hour: float
    lamps_on_hour: float
    indoor_opening_hour: float
    indoor_closing_hour: float

    implied_kmh: Mapping[str, float]
    seasons: Mapping[str, list[int]]
    """The first and the last month of each season, north of the equator."""
    keys: set[str]
    """The keys of all tags that have a meaning."""
    digest: str
    """Changes with any row, so that the next import reads even an unchanged file again."""

    def has_steps(self, tags: Tags) -> bool:
        """Return whether a way, a barrier or a door has at least one step."""
        return self.steps.matches_part(tags) or tags.get("step_count") not in (None, "0", "no")


def read_rules(connection: psycopg.Connection) -> Rules:
    """Read the rules. Raises OperatorError if a row could have no effect, or is missing."""
    tables = [sorted(connection.execute(query)) for query in _QUERIES]
    tags, limits, speeds, seasons, _ = tables
    only_keys = connection.execute("select meaning, only_key from core.meanings").fetchall()
    found = _meanings(tags, dict(only_keys)) | dict(limits)
    found["implied_kmh"], found["seasons"] = dict(speeds), dict(seasons)
    found["keys"] = {key for _, key, _ in tags}
    found["digest"] = hashlib.sha256(repr(tables).encode()).hexdigest()
    names = {field.name for field in fields(Rules)}
    if missing := names - found.keys():
        raise OperatorError(
            f"core.tag_limits or core.meanings lacks the row {min(missing)}: run "
            "`saferoute migrate`, or insert the row again if it was deleted"
        )
    found["private"] -= found["forbidden"]
    found["allowed"] -= found["forbidden"] | found["private"]
    return Rules(**{name: found[name] for name in names})


def _meanings(rows: list[Any], only_keys: dict[str, str | None]) -> dict[str, Any]:
    """Group the rows of core.tag_meanings into a `TagSet` or `Values` for each meaning."""
    sets = {meaning: TagSet() for meaning in only_keys}
    for meaning, key, value in rows:
        if only_keys[meaning] and (key != only_keys[meaning] or value == "*"):
            raise OperatorError(
                f"core.tag_meanings gives {key}={value} the meaning {meaning}, which is only for "
                f"single values of the key {only_keys[meaning]}: correct or delete that row"
            )
        sets[meaning].setdefault(key, set()).add(value)
    return {
        meaning: frozenset(sets[meaning].get(key, ())) if key else sets[meaning]
        for meaning, key in only_keys.items()
    }
