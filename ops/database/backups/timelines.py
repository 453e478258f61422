"""Find the backup and the WAL timeline from which a point in time can be restored.

Every restore and every failover starts a new timeline. To restore a given time, recovery must
follow the timeline that the primary was using at that time, even if a later restore has abandoned
that timeline.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

from ops.database.backups import damage
from ops.database.backups.damage import Verification
from ops.database.backups.pgbackrest import Backup, Repository, lsn
from ops.shared.errors import OperatorError

_LOG_BYTES = 2**32
"""The last 8 hex digits of a segment's name count the segments within this much WAL."""
_USUAL_BYTES = 2**24
_POSSIBLE_BYTES = [2**power for power in range(20, 31)]


@dataclass(frozen=True)
class Numbering:
    """Converts between the names of WAL segments of a given size, their numbers and LSNs."""

    segment_bytes: int = _USUAL_BYTES

    def start_of(self, segment: str) -> int:
        """Return the LSN at which a segment begins."""
        return int(segment[8:16], 16) * _LOG_BYTES + int(segment[16:], 16) * self.segment_bytes

    def number(self, segment: str) -> int:
        """Return how many segments come before this one."""
        return self.start_of(segment) // self.segment_bytes

    def name(self, timeline: int, number: int) -> str:
        """Return the name of a timeline's segment."""
        log, place = divmod(number, _LOG_BYTES // self.segment_bytes)
        return f"{timeline:08X}{log:08X}{place:08X}"


@dataclass(frozen=True)
class Timeline:
    """A WAL timeline that branched off an earlier timeline.

    `forks` maps the number of each ancestor timeline to the LSN at which the next timeline in the
    ancestry branched off it.
    """

    number: int
    began: datetime
    forks: Mapping[int, int]
    is_return: bool
    """True if a restore to an earlier point in time started this timeline. False if a failover or a
    restore to `latest` started it.
    """

    @property
    def parent(self) -> int:
        """The number of the timeline from which this timeline branched off."""
        return max(self.forks)


@dataclass(frozen=True)
class Gap:
    """A missing or damaged segment `first`. Recovery ends there, at the latest at `until`."""

    first: str
    until: datetime

    def __str__(self) -> str:
        """Describe the gap, as the beginning of a sentence."""
        return (
            f"The WAL file {self.first} is missing or damaged, so a restore gets no further than "
            f"{shown(self.until)}"
        )


@dataclass(frozen=True)
class Archive:
    """A snapshot of the repository's usable contents, and the names of its `damaged` segments."""

    backups: Sequence[Backup]
    timelines: Mapping[int, Timeline]
    segments: Mapping[str, datetime]
    damaged: Collection[str] = ()
    numbering: Numbering = Numbering()
    verification: Verification = Verification(None, frozenset())  # noqa: RUF009

    @property
    def newest_segment_at(self) -> datetime | None:
        """When the newest WAL segment was archived."""
        return max(self.segments.values(), default=None)

    def way_to(self, moment: datetime) -> tuple[Backup, int, Gap | None]:
        """Return the backup and timeline that lead to `moment`, and any gap that comes before it.

        Raise OperatorError if there is no such backup.
        """
        sound = [each for each in self.backups if not each.is_damaged]
        if not any(each.ended <= moment for each in sound):
            first = f"the first ended at {shown(sound[0].ended)}" if sound else "there are none"
            raise OperatorError(
                f"no backup is older than {shown(moment)}: {first}. See `saferoute backup list`"
            )
        timeline = self._live_at(moment)
        forks = self._forks(timeline)
        for backup in reversed(sound):
            is_on_the_way = backup.timeline == timeline or backup.stop_lsn <= forks.get(
                backup.timeline, -1
            )
            if backup.ended <= moment and is_on_the_way:
                gap = self.gap(backup, timeline)
                # A server cannot start without the WAL that was written during its backup.
                if gap is None or self.numbering.start_of(gap.first) >= backup.stop_lsn:
                    return backup, timeline, gap if gap and gap.until <= moment else None
        raise OperatorError(
            f"no usable backup of PostgreSQL's timeline {timeline} is older than {shown(moment)}: "
            "choose a later time from `saferoute backup list`"
        )

    def gap(self, backup: Backup, timeline: int, written: str | None = None) -> Gap | None:
        """Return the first gap that a recovery from `backup` along `timeline` would meet."""
        until = backup.ended
        for name in self.needed(backup, timeline, written):
            if name not in self.segments:
                return Gap(name, until)
            until = max(backup.ended, self.segments[name])
        return None

    def needed(self, backup: Backup, timeline: int, written: str | None = None) -> list[str]:
        """Return the segments that a recovery from `backup` along `timeline` should replay.

        A segment is expected if a later one is archived, a later timeline has begun, or it is not
        newer than `written`, the segment that the primary has last handed to the archive.
        """
        # The segment that contains a fork is read from the new timeline, which has a copy of it.
        numbering, forks = self.numbering, self._forks(timeline)
        ends = {number: at // numbering.segment_bytes for number, at in forks.items()}

        def name_of(number: int) -> str:
            owner = min((t for t in ends if number < ends[t]), default=timeline)
            return numbering.name(owner, number)

        names = [*self.segments, *self.damaged, *filter(None, [written])]
        numbers = {name: numbering.number(name) for name in names}
        on_the_way = [number + 1 for name, number in numbers.items() if name == name_of(number)]
        end = max([0, *on_the_way, *ends.values()])
        return list(map(name_of, range(numbering.number(backup.first_segment), end)))

    def unreachable(self, now: datetime) -> dict[datetime, datetime]:
        """Map the start of each period that a gap has made unrestorable to its end."""
        changes = [each.ended for each in self.backups] + [t.began for t in self.timelines.values()]
        periods = {}
        for moment in sorted([*changes, now]):
            with suppress(OperatorError):
                if gap := self.way_to(moment - timedelta(microseconds=1))[2]:
                    periods[gap.until] = moment
        return periods

    def _forks(self, timeline: int) -> Mapping[int, int]:
        return self.timelines[timeline].forks if timeline in self.timelines else {}

    def _live_at(self, moment: datetime) -> int:
        """Return the number of the timeline that recovery to `moment` should follow.

        That is the timeline that the primary was on at `moment`. If later failovers continued that
        timeline, it is the newest of their timelines.
        """
        last = [each for each in self.backups if each.ended <= moment][-1]
        number = last.timeline
        # Go by the numbers, because a former primary may archive its history file late.
        by_age = sorted(self.timelines.values(), key=lambda each: each.number)
        for each in by_age:
            # The times are whole seconds of different clocks, so trust the WAL's order first.
            is_later = each.forks.get(last.timeline, -1) >= last.stop_lsn or each.began > last.ended
            if is_later and each.began <= moment:
                number = max(number, each.number)
        # Follow later failovers: their timelines continue this one, so they contain `moment` too.
        for each in by_age:
            if each.began > moment and each.parent == number and not each.is_return:
                number = each.number
        return number


def read(repository: Repository) -> Archive:
    """Read the repository's backups, timelines and WAL segments."""
    timelines = {
        number: _timeline(number, at, text) for number, (at, text) in repository.histories().items()
    }
    listed = repository.backups()
    verification, stored = damage.last(repository, listed), repository.segments()
    noted = verification.damaged | damage.lost(repository, listed)
    sound = {each.name: each.at for each in stored if each.size and each.name not in noted}
    backups = [each for each in listed if each.label not in noted]
    names = {each.name for each in stored}
    numbering = numbering_of(listed, names)
    return Archive(backups, timelines, sound, names - sound.keys(), numbering, verification)


def _timeline(number: int, began: datetime, text: str) -> Timeline:
    lines = [line.split("\t", 2) for line in text.splitlines() if line.strip()]
    forks = {int(parent): lsn(switch) for parent, switch, _ in lines}
    # The last line of the history file says why the timeline began: "before <time>" after a
    # point-in-time restore, and "no recovery target specified" in all other cases.
    return Timeline(number, began, forks, not lines[-1][2].startswith("no recovery target"))


def numbering_of(backups: Sequence[Backup], segments: Collection[str]) -> Numbering:
    """Work out the size of the segments, which a restore must know without asking a server.

    The LSN and the segment at which a backup began allow only one size, unless that segment is the
    first of its 4 GB. The names of the other segments then decide.
    """
    fitting = [Numbering(size) for size in _POSSIBLE_BYTES]
    for backup in reversed(backups):
        first, at = backup.first_segment, backup.start_lsn
        fitting = [n for n in fitting if n.number(first) == at // n.segment_bytes] or fitting
    highest = max((int(name[16:], 16) for name in segments), default=0)
    sizes = [n.segment_bytes for n in fitting]
    sizes = [size for size in sizes if highest * size < _LOG_BYTES] or sizes
    has_wrapped = len({name[8:16] for name in segments}) > 1
    return Numbering(_USUAL_BYTES if _USUAL_BYTES in sizes and not has_wrapped else max(sizes))


def shown(moment: datetime) -> str:
    """Format a time in UTC."""
    return f"{moment:%Y-%m-%d %H:%M:%S} UTC"
