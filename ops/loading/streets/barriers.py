"""Collect the nodes that interrupt a way for some walkers, or at some hours."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from ops.loading.streets import hazards, steps, walkable
from ops.loading.streets.features import Way
from ops.loading.streets.walkable import TIMED, TimedTags
from ops.loading.tag_rules import Rules


def keys(rules: Rules) -> set[str]:
    """Return the keys of which a node needs one to be of interest to `Barriers.add`."""
    return {
        *("barrier", "entrance", "door", "exit", "access", "foot", "ford", *TIMED),
        *("highway", "crossing", "railway", "kerb", "kerb:height", "step_count", "disused:highway"),
        *(*rules.steps, *rules.stile, *rules.ladder, *rules.narrow, *rules.lift),
        *(*rules.raised_kerb, *rules.low_kerb),
    }


@dataclass(frozen=True)
class Barriers:
    """The ids of such nodes."""

    closed: list[int] = field(default_factory=list)
    private: list[int] = field(default_factory=list)
    """Only residents pass these."""
    for_customers: list[int] = field(default_factory=list)
    for_wheels: dict[int, int] = field(default_factory=dict)
    """These stop a wheelchair. Each has its index in `steps.BARRIERS`."""
    doubtful: set[int] = field(default_factory=set)
    """These may stop a wheelchair, so a way through them is not known to be step-free."""
    timed: dict[int, TimedTags] = field(default_factory=dict)
    doors: list[int] = field(default_factory=list)
    """These lead into a building."""
    of_paths: list[int] = field(default_factory=list)
    """Somebody on a road walks past these, such as the kerbs of a crossing, or a toll booth."""
    gates: set[int] = field(default_factory=set)
    of_grounds: list[int] = field(default_factory=list)
    """The gates of grounds. A way is cut there, so that its outer part stays open."""
    lifts: list[int] = field(default_factory=list)
    low_kerbs: dict[int, int] = field(default_factory=dict)
    """The number of low kerbs for which each node stands: a crossing's node describes both."""

    def add(self, node: int, tags: dict[str, str], rules: Rules) -> None:
        """Note a node in each list to which it belongs."""
        is_passage = walkable.is_passage(tags)
        if hazards.is_deep_ford(tags, rules):
            self.closed.append(node)
        elif is_passage:
            self._add_passage(node, walkable.with_one_access(tags, rules), rules)
        if rules.lift.matches(tags):
            self.lifts.append(node)
        is_crossing = "crossing" in tags or "crossing" in (tags.get("highway"), tags.get("railway"))
        # On a shop or a stop, the tags for wheelchairs say nothing about the way that leads past.
        if not (is_passage or is_crossing) and _is_place(tags, rules):
            return
        if kind := steps.barrier(tags, rules):
            self.for_wheels[node] = steps.BARRIERS.index(kind)
            if is_crossing or (kind == "kerb" and not is_passage):
                self.of_paths.append(node)
        elif is_passage and steps.is_doubtful(tags, rules):
            self.doubtful.add(node)
        elif steps.is_kerb_low(tags, rules):
            self.low_kerbs[node] = 2 if is_crossing else 1

    def _add_passage(self, node: int, tags: dict[str, str], rules: Rules) -> None:
        barrier = tags.get("barrier")
        if barrier is None:
            self.doors.append(node)
        elif barrier in rules.gate:
            self.gates.add(node)
        if walkable.closes(tags, rules) and not walkable.opens_at_times(tags, rules):
            (self.private if walkable.is_private_gate(tags, rules) else self.closed).append(node)
            return
        hours = walkable.hours(tags, rules)
        # The season of a bollard or a boom is the time in which it stops cars.
        if barrier is None or barrier in rules.gate:
            hours = walkable.with_season(hours, tags)
        if hours:
            self.timed[node] = hours
        if walkable.is_for_customers(tags, rules) or walkable.charges(tags, rules):
            self.for_customers.append(node)
            if barrier and barrier not in rules.gate:
                self.of_paths.append(node)

    def casts_doubt(self, way: Way, nodes: Iterable[int]) -> bool:
        """Return whether a way leads through a node that may stop a wheelchair."""
        if way.is_area:
            return False
        met = self.doubtful.intersection(nodes)
        return bool(met.difference(self.doors) if met and way.is_sidewalk else met)

    def admit_residents(self, nodes: Iterable[int], rules: Rules) -> None:
        """Make gates that are private at night private all day: closures bind residents too."""
        for node in nodes:
            if node in self.timed and walkable.is_private_at_times(self.timed[node], rules):
                del self.timed[node]
                self.private.append(node)


def _is_place(tags: dict[str, str], rules: Rules) -> bool:
    is_stop = "public_transport" in tags or "railway" in tags or tags.get("highway") == "bus_stop"
    return is_stop or rules.business.matches(tags)
