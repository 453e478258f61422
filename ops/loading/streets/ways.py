"""Turn the tags of an OSM way into a `Way`."""

from collections.abc import Callable
from functools import lru_cache
from sys import intern

from ops.loading.streets import car_parks, hazards, lamps, steps, walkable
from ops.loading.streets.features import Way
from ops.loading.tag_rules import Rules


def way_builder(rules: Rules) -> Callable[[int, dict[str, str], bool], Way | None]:
    """Return a function of a way's id, its tags, and whether it is an area.

    That function returns None for a way that is never walkable. It remembers its verdicts, because
    most ways differ from an earlier one only in their name.
    """
    ignored = {"name", "source"} - rules.keys

    @lru_cache(maxsize=2048)
    def unnamed(pairs: tuple[tuple[str, str], ...], is_area: bool) -> Way | None:
        return _unnamed(walkable.with_one_access(dict(pairs), rules), rules, is_area)

    def build(number: int, tags: dict[str, str], is_area: bool) -> Way | None:
        way = unnamed(tuple(pair for pair in tags.items() if pair[0] not in ignored), is_area)
        name = walkable.name(tags)
        return way and way._replace(osm_way_id=number, name=name and intern(name))

    return build


def _unnamed(tags: dict[str, str], rules: Rules, is_area: bool) -> Way | None:
    if (highway := walkable.kind(tags)) is None:
        return None
    is_private = bool(walkable.refusal(tags, rules)) and not walkable.opens_at_times(tags, rules)
    if is_private and walkable.refusal(tags, rules, is_resident=True):
        return None
    # Opening hours do not bind residents, but works do.
    has_works = any(walkable.clauses(tags, rules, key) for key in ("access", "foot"))
    is_road, is_sidewalk = walkable.is_for_cars(highway, rules), walkable.is_sidewalk(tags)
    is_beside_kerb = is_road or is_sidewalk or highway == "platform"
    barrier = steps.barrier(tags, rules, crosses_kerb=not is_beside_kerb)
    charges = walkable.charges(tags, rules, is_road=is_road or highway == "track")
    return Way(
        osm_way_id=0,
        highway=intern(highway),
        name=None,
        is_lit=walkable.is_lit(tags, rules),
        lamp_hours=lamps.hours(tags, rules),
        direction=walkable.direction(tags, rules),
        hours=walkable.hours(tags, rules) if has_works or not is_private else None,
        season=walkable.season(tags, rules),
        level=walkable.level(tags),
        floor=walkable.floor(tags),
        has_sidewalk=walkable.has_sidewalk(tags, rules),
        has_separate_sidewalk=is_road and walkable.has_separate_sidewalk(tags, rules),
        is_sidewalk=is_sidewalk,
        speed_kmh=min(hazards.speed_kmh(tags, rules), 999) or None,
        is_private=is_private,
        is_for_customers=not is_private and (charges or walkable.is_for_customers(tags, rules)),
        is_public=walkable.is_public(tags, rules),
        is_area=is_area,
        step_barrier=barrier,
        is_step_free_known=not barrier and steps.is_known_as_fit(tags, rules),
        # She would only exchange a steep sidewalk for the carriageway beside it.
        is_difficult=(is_road or not is_beside_kerb)
        and steps.is_difficult(tags, rules, is_street=is_road),
        conveyance=steps.conveyance(tags, rules),
        is_parking_aisle=rules.parking_aisle.matches(tags),
        is_covered=car_parks.is_covered(tags, rules),
        is_roundabout=not is_area and rules.roundabout.matches(tags),
    )
