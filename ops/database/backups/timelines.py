"""Find the backup and the WAL timeline from which a point in time can be restored.

Every restore and every failover starts a new timeline. To restore a given time, recovery must
follow the timeline that the primary was using at that time, even if a later restore has abandoned
that timeline.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from ops.database.backups.pgbackrest import Backup, Repository, lsn
from ops.shared.errors import OperatorError

# The number of WAL segments per 4 GB. The last 8 hex digits of a WAL file name count the segments,
# and wrap around at this number.
_SEGMENTS_PER_LOG = 256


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
    """A range of WAL segments, `first` to `last`, that was never archived.

    Recovery from a backup made before the gap cannot go past the time `until`.
    """

    first: str
    last: str
    until: datetime


@dataclass(frozen=True)
class Archive:
    """A snapshot of the repository's contents."""

    backups: Sequence[Backup]
    timelines: Mapping[int, Timeline]
    segments: Mapping[str, datetime]

    @property
    def newest_segment_at(self) -> datetime | None:
        """When the newest WAL segment was archived."""
        return max(self.segments.values(), default=None)

    def way_to(self, moment: datetime) -> tuple[Backup, int]:
        """Return the backup and timeline that reach `moment`, or raise OperatorError."""
        sound = [each for each in self.backups if not each.is_damaged]
        if not any(each.ended <= moment for each in sound):
            first = f"the first ended at {_shown(sound[0].ended)}" if sound else "there are none"
            raise OperatorError(
                f"no backup is older than {_shown(moment)}: {first}. See `saferoute backup list`"
            )
        timeline = self._live_at(moment)
        backup = self._base(moment, timeline, sound)
        for gap in self.gaps(backup):
            if gap.until < moment:
                raise OperatorError(
                    f"cannot restore to that time, because the WAL {gap.first} to {gap.last} was "
                    f"not archived: choose a time before {_shown(gap.until)}, or after the backup "
                    f"that follows {backup.label}"
                )
        return backup, timeline

    def gaps(self, backup: Backup) -> list[Gap]:
        """Return the WAL ranges that are missing on the backup's timeline since it started."""
        start = _number(backup.first_segment)
        known = {
            _number(name): (name, at)
            for name, at in self.segments.items()
            if int(name[:8], 16) == backup.timeline and _number(name) >= start
        }
        numbers = sorted(known)
        return [
            Gap(_name(backup.timeline, left + 1), _name(backup.timeline, right - 1), known[left][1])
            for left, right in pairwise(numbers)
            if right > left + 1
        ]

    def _live_at(self, moment: datetime) -> int:
        """Return the number of the timeline that recovery to `moment` should follow.

        That is the timeline that the primary was on at `moment`. If later failovers continued that
        timeline, it is the newest of their timelines.
        """
        last = [each for each in self.backups if each.ended <= moment][-1]
        number = last.timeline
        by_age = sorted(self.timelines.values(), key=lambda each: each.began)
        for each in by_age:
            if last.ended < each.began <= moment:
                number = each.number
        # Follow later failovers: their timelines continue this one, so they contain `moment` too.
        for each in by_age:
            if each.began > moment and each.parent == number and not each.is_return:
                number = each.number
        return number

    def _base(self, moment: datetime, timeline: int, sound: Sequence[Backup]) -> Backup:
        forks = self.timelines[timeline].forks if timeline in self.timelines else {}
        for backup in reversed(sound):
            is_on_the_way = backup.timeline == timeline or backup.stop_lsn <= forks.get(
                backup.timeline, -1
            )
            if backup.ended <= moment and is_on_the_way:
                return backup
        raise OperatorError(
            f"no backup of PostgreSQL's timeline {timeline} is older than {_shown(moment)}: "
            "choose a later time from `saferoute backup list`"
        )


def read(repository: Repository) -> Archive:
    """Read the repository's backups, timelines and WAL segments."""
    timelines = {
        number: _timeline(number, at, text) for number, (at, text) in repository.histories().items()
    }
    return Archive(repository.backups(), timelines, repository.segments())


def _timeline(number: int, began: datetime, text: str) -> Timeline:
    lines = [line.split("\t", 2) for line in text.splitlines() if line.strip()]
    forks = {int(parent): lsn(switch) for parent, switch, _ in lines}
    # The last line of the history file says why the timeline began: "before <time>" after a
    # point-in-time restore, and "no recovery target specified" in all other cases.
    return Timeline(number, began, forks, not lines[-1][2].startswith("no recovery target"))


def _number(segment: str) -> int:
    return int(segment[8:16], 16) * _SEGMENTS_PER_LOG + int(segment[16:], 16)


def _name(timeline: int, number: int) -> str:
    return f"{timeline:08X}{number // _SEGMENTS_PER_LOG:08X}{number % _SEGMENTS_PER_LOG:08X}"


def _shown(moment: datetime) -> str:
    return f"{moment:%Y-%m-%d %H:%M:%S} UTC"
