"""Decide which OSM ways a person on foot may use, and in which direction.

Source of the tags: the OSM wiki, "OSM tags for routing/Access restrictions" and "Key:foot". The
most specific tag decides: `foot` overrides `access`, which overrides the default for the kind of
way. The tag `oneway` (unlike `oneway:foot`) is for vehicles, and applies to walkers only on
escalators.
"""

import re
from typing import NamedTuple

from ops.loading.tag_rules import Rules, Tags


class TimedTags(NamedTuple):
    """The tags that decide when a way, gate or park is open.

    Unlike a dict, this class is hashable, so that the computed hours can be cached.
    """

    pairs: tuple[tuple[str, str], ...]

    def get(self, key: str, /) -> str | None:
        """Return a tag's value, or None."""
        return next((value for found, value in self.pairs if found == key), None)


BY_DEFAULT = "saferoute:foot_by_default"
"""A tag that the import adds to a cycle path or bridleway if its country allows walkers on it."""
ASSUMED = "saferoute:assumed_hours"
"""A tag that the import adds to an indoor way whose hours it has assumed."""

CONDITIONAL = ("access", "foot", "locked")
"""The tag keys that can have a variant for certain hours, such as `access:conditional`."""
TIMED = ("opening_hours", *(f"{key}:conditional" for key in CONDITIONAL))

NOT_FOR_WALKERS = "not a kind of way for walkers"
CLOSED = "closed to walkers"
UNUSED = "not built yet, or no longer in use"
TOO_HARD = "for climbers, hard to see, or under water at high tide"


def kind(tags: Tags) -> str | None:
    """Return the `highway` tag, or "platform" for a station platform without one."""
    if highway := tags.get("highway"):
        return highway
    is_platform = "platform" in (tags.get("railway"), tags.get("public_transport"))
    return "platform" if is_platform else None


def is_for_cars(highway: str, rules: Rules) -> bool:
    """Return whether a kind of way is a street or a road."""
    return highway not in rules.path and highway not in ("platform", "crossing", "elevator")


def name(tags: Tags) -> str | None:
    """Return a way's name or, for a road that has none, its number, such as "B 999"."""
    if found := tags.get("name"):
        return found
    # On other ways, `ref` numbers a platform, an exit or a parking aisle.
    is_road = (tags.get("highway") or "").removesuffix("_link") in _NUMBERED
    return (is_road and (tags.get("ref") or "").partition(";")[0].strip()) or None


def refusal(tags: Tags, rules: Rules, *, is_resident: bool = False) -> str | None:
    """Return why a way is not walkable, or None if it is. Residents may use private ways."""
    highway = kind(tags)
    if highway not in rules.walkable and highway not in rules.walkable_if_allowed:
        return NOT_FOR_WALKERS
    if rules.not_in_use.matches(tags):
        return UNUSED
    if rules.dangerous.matches(tags) or (highway in rules.path and _is_hard(tags, rules)):
        return TOO_HARD
    if forbids(tags, rules) and not (
        is_resident and is_private(tags, rules) and highway != "platform"
    ):
        return CLOSED
    if tags.get("foot") in rules.allowed:
        return None
    if rules.motor_road.matches(tags):
        return CLOSED
    if highway in rules.walkable_if_allowed and tags.get("sidewalk") not in rules.sidewalk:
        # `segregated` says how walkers and cyclists share a path, so both may use it.
        return None if tags.get(BY_DEFAULT) or tags.get("segregated") else NOT_FOR_WALKERS
    return None


def direction(tags: Tags, rules: Rules) -> int:
    """Return 0 if walkers may go both ways, 1 if only forwards, and -1 if only backwards."""
    oneway = tags.get("oneway:foot") or tags.get("foot:oneway")
    conveying = tags.get("conveying")
    # On an escalator, `oneway` applies to walkers, although elsewhere it is only for vehicles.
    if oneway is None and conveying == "yes":
        oneway = tags.get("oneway")
    if oneway is not None:
        return _ONEWAY.get(oneway, 0)
    if conveying in _CONVEYING:
        return _CONVEYING[conveying]
    if _keeps_out(tags.get("foot:backward"), rules):
        return 1
    if _keeps_out(tags.get("foot:forward"), rules):
        return -1
    return 0


def is_lit(tags: Tags, rules: Rules) -> bool | None:
    """Return whether the way is lit at any hour, or None if the map does not say."""
    if tags.get("lit:conditional"):
        return True
    lit = tags.get("lit")
    return None if lit is None else lit not in rules.unlit


def level(tags: Tags) -> int:
    """Return the way's level: -1 in a tunnel or underground, 1 on a bridge or an upper floor, and 0
    otherwise.
    """
    if tags.get("tunnel") not in (None, "no", "building_passage", "covered"):
        return -1
    if tags.get("bridge") not in (None, "no", "boardwalk", "low_water_crossing"):
        return 1
    # A negative `layer` alone does not mean underground. That tag only says which of two crossing
    # ways is on top, and a street under a bridge often has layer=-1.
    floor, layer = tags.get("level") or "", tags.get("layer") or ""
    if _BELOW.fullmatch(floor) or tags.get("location") == "underground":
        return -1
    if layer.startswith("-") and tags.get("covered") == "yes":
        return -1
    return 1 if _ABOVE.fullmatch(floor) else 0


def floor(tags: Tags) -> float | None:
    """Return the `level` tag if it is one number."""
    found = _FLOOR.fullmatch(tags.get("level") or "")
    return float(found[0]) if found else None


def has_sidewalk(tags: Tags, rules: Rules) -> bool | None:
    """Return whether a street has a sidewalk; None if the map does not say."""
    left, right = (
        tags.get(f"sidewalk:{side}") or tags.get("sidewalk:both") or tags.get("sidewalk")
        for side in ("left", "right")
    )
    if left in rules.sidewalk or right in rules.sidewalk:
        return True
    return False if left in rules.no_sidewalk and right in rules.no_sidewalk else None


def has_separate_sidewalk(tags: Tags, rules: Rules) -> bool:
    """Return whether a street's only sidewalks are mapped as ways of their own."""
    return rules.separate_sidewalk.matches(tags) and not has_sidewalk(tags, rules)


def is_crossing(tags: Tags) -> bool:
    """Return whether a way is tagged as leading across a street."""
    return "crossing" in map(tags.get, ("footway", "path", "cycleway", "highway"))


def is_sidewalk(tags: Tags) -> bool:
    """Return whether a way is tagged as the sidewalk of a street."""
    highway = tags.get("highway")
    if highway not in ("footway", "path", "cycleway"):
        return False
    return (
        "sidewalk" in (tags.get("footway"), tags.get(highway)) or tags.get("is_sidepath") == "yes"
    )


def with_one_access(tags: dict[str, str], rules: Rules) -> dict[str, str]:
    """Reduce lists such as `access=private;customers` to the value that admits the most people."""
    for key in ("access", "foot"):
        if ";" in tags.get(key, ""):
            values = {value.strip() for value in tags[key].split(";")}
            public = rules.allowed.difference(rules.customers.get(key, ()))
            for known in (public, rules.allowed, rules.private, rules.forbidden):
                if values & known:
                    tags = tags | {key: min(values & known)}
                    break
    return tags


def access(tags: Tags, rules: Rules) -> str | None:
    """Return the value of `foot` if it has a meaning, and otherwise that of `access`."""
    foot = tags.get("foot")
    return foot if foot in rules.allowed or _keeps_out(foot, rules) else tags.get("access")


def _keeps_out(value: str | None, rules: Rules) -> bool:
    return value in rules.forbidden or value in rules.private


def forbids(tags: Tags, rules: Rules) -> bool:
    """Return whether the `foot` or `access` tag forbids walkers."""
    return _keeps_out(access(tags, rules), rules)


def is_private(tags: Tags, rules: Rules) -> bool:
    """Return whether the `foot` or `access` tag admits only residents and their guests."""
    return access(tags, rules) in rules.private


def is_for_customers(tags: Tags, rules: Rules) -> bool:
    """Return whether only those who have business behind a way or a gate may pass it."""
    if (foot := tags.get("foot")) and foot in rules.allowed:
        return rules.customers.matches({"foot": foot})
    return rules.customers.matches(tags)


def is_public(tags: Tags, rules: Rules) -> bool:
    """Return whether the tags say expressly that every walker may pass."""
    is_allowed = access(tags, rules) in rules.allowed and not is_for_customers(tags, rules)
    return is_allowed or rules.right_of_way.matches(tags)


def charges(tags: Tags, rules: Rules, *, is_road: bool = False) -> bool:
    """Return whether walkers must pay. The plain toll or fee of a road is for vehicles."""
    found = {key: value for key in rules.fee if (value := tags.get(key))}
    own = {key: value for key, value in found.items() if key.endswith(":foot")}
    if own or is_road or is_free(tags.get("fee"), rules):
        found = own
    return any(
        rules.fee.matches({key: found[key]}) and not is_free(found[key], rules) for key in found
    )


def is_free(fee: str | None, rules: Rules) -> bool:
    """Return whether a value such as "no" or "0.00 EUR" says that nobody has to pay."""
    return fee is not None and (fee.lower() in rules.no_fee or bool(_ZERO.fullmatch(fee)))


def _is_hard(tags: Tags, rules: Rules) -> bool:
    for key, easy in rules.easy_trail.items():
        value = tags.get(key)
        if (
            value
            and "*" not in easy
            and not easy.issuperset(part.strip() for part in value.split(";"))
        ):
            return True
    return rules.hard_trail.matches(tags)


def closes(tags: Tags, rules: Rules) -> bool:
    """Return whether a node is a barrier or a door that stops the public."""
    if not is_passage(tags):
        return False
    barrier = tags.get("barrier")
    if tags.get("foot") in rules.allowed:
        # Such a gate is locked against cars, but a door has no gap beside it.
        return barrier in (None, "door") and tags.get("locked") == "yes"
    if forbids(tags, rules) or (
        (barrier is None or barrier in rules.gate) and tags.get("locked") == "yes"
    ):
        return True
    return _is_no_way_in(tags, rules) and tags.get("access") not in rules.allowed


def is_private_gate(tags: Tags, rules: Rules) -> bool:
    """Return whether residents can pass a node that `closes`. They have the key to a lock."""
    return is_private(tags, rules) and not _is_no_way_in(tags, rules)


def is_private_at_times(tags: Tags, rules: Rules) -> bool:
    """Return whether a gate admits everybody at some hours, and residents at all others."""
    key = "foot" if tags.get("foot") or tags.get("foot:conditional") else "access"
    values = {
        tags.get(key) or tags.get("access"),
        *(value for value, _ in clauses(tags, rules, key)),
    }
    return bool(values & rules.private) and not values & rules.forbidden


def _is_no_way_in(tags: Tags, rules: Rules) -> bool:
    return rules.emergency_exit.matches(tags) or tags.get("barrier") in rules.wall


def is_passage(tags: Tags) -> bool:
    """Return whether a node is a barrier, door or entrance, and not, say, a bus stop or a sign."""
    is_entrance = tags.get("railway") == "subway_entrance" or tags.get("highway") == "elevator"
    return is_entrance or any(map(tags.get, ("barrier", "entrance", "door", "exit")))


def is_area(tags: Tags) -> bool:
    """Return whether a closed way outlines an area that people can walk across."""
    area = tags.get("area")
    return area == "yes" or (area != "no" and kind(tags) == "platform")


def clauses(tags: Tags, rules: Rules, key: str) -> list[tuple[str, str]]:
    """Parse the tag `KEY:conditional` into (value, condition) pairs, in the order written.

    If several conditions hold at once, the last pair applies. Clauses about vehicles, such as
    `delivery @ (06:00-10:00)`, are dropped.
    """
    text = tags.get(f"{key}:conditional")
    found = _CLAUSE.findall(text) if text else []
    pairs = [(value.strip(), inner.strip() or bare.strip()) for value, inner, bare in found]
    return [pair for pair in pairs if pair[0] in {"no", *rules.allowed, *rules.private}]


def opens_at_times(tags: Tags, rules: Rules) -> bool:
    """Return whether a conditional tag allows walkers at some times."""
    return any(
        value in rules.allowed
        for key in ("access", "foot")
        for value, _ in clauses(tags, rules, key)
    )


def hours(tags: Tags, rules: Rules) -> TimedTags | None:
    """Return the tags that decide when a way or gate is open, or None if it has no hours."""
    is_indoor = tags.get("highway") == "corridor" or tags.get("indoor") not in (None, "no")
    if not is_indoor and not any(map(tags.get, _HOURS)):
        return None
    keys = (*_DECIDING, *rules.motor_road, *rules.emergency_exit)
    found = {key: value for key in keys if (value := tags.get(key))}
    if rules.business.matches(tags):
        found.pop("opening_hours", None)
    if "opening_hours" in found:
        # Ignore `locked`: a gate with opening hours is locked only outside those hours.
        found.pop("locked", None)
    if is_indoor and not found.keys() & _HOURS:
        assumed = f"{rules.indoor_opening_hour:02.0f}:00-{rules.indoor_closing_hour:02.0f}:00"
        found |= {"opening_hours": assumed, ASSUMED: "yes"}
    return TimedTags(tuple(found.items())) if found.keys() & _HOURS else None


def season(tags: Tags, rules: Rules) -> TimedTags | None:
    """Return the part of the year in which a way exists as its opening hours, or None."""
    named = tags.get("seasonal")
    if named in (None, "yes") and rules.winter_only.matches(tags):
        named = "winter"
    # The season of a market or a ford is that of its stalls or its water.
    if not named or named == "no" or rules.business.matches(tags) or tags.get("ford"):
        return None
    return TimedTags((("opening_hours", named.replace(";", ",")),))


def with_season(usual: TimedTags | None, tags: Tags) -> TimedTags | None:
    """Add the season of a gate or of grounds, if they name one, to their usual hours."""
    named = tags.get("seasonal")
    # The season of a pond or a marsh is that of its water.
    is_water = tags.get("natural") in ("water", "wetland") or tags.get("intermittent") == "yes"
    if not named or named in ("yes", "no") or is_water:
        return usual
    return TimedTags((*(usual.pairs if usual else ()), ("seasonal", named.replace(";", ","))))


_NUMBERED = {"trunk", "primary", "secondary", "tertiary", "unclassified", "residential", "road"}
_ONEWAY = {"yes": 1, "true": 1, "1": 1, "-1": -1, "reverse": -1}
_BELOW, _ABOVE = re.compile(r"-[\d.]+(;-[\d.]+)*"), re.compile(r"[1-9]\d*")
_FLOOR = re.compile(r"-?\d{1,3}(\.\d{1,3})?")
_ZERO = re.compile(r"\D*0([.,]0+)?\D*")
_CONVEYING = {"forward": 1, "backward": -1}
_CLAUSE = re.compile(r"([^@;()]+)@\s*(?:\(((?:[^()]|\([^()]*\))*)\)|([^;@]+))")
_HOURS = set(TIMED)
_DECIDING = (
    *("highway", "railway", "public_transport", "barrier", "sidewalk"),
    *("entrance", "door", "exit", "segregated", BY_DEFAULT),
    *(*CONDITIONAL, *sorted(_HOURS)),
)
