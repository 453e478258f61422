"""Parsing a restore's target time, and choosing the backup and timeline that reach it."""

from datetime import UTC, datetime, timedelta

import pytest

from ops.database.backups.carry_over import Plan
from ops.database.backups.pgbackrest import Backup
from ops.database.backups.recovery import parse
from ops.database.backups.timelines import Archive, Timeline
from ops.shared.errors import OperatorError

NOON = datetime(2026, 11, 24, 12, tzinfo=UTC)


def at(minutes: float) -> datetime:
    return NOON + timedelta(minutes=minutes)


def backup(label: str, ended: float, timeline: int = 1, stop: int = 0x100) -> Backup:
    segment = f"{timeline:08X}0000000000000001"
    return Backup(label, "full", at(ended), at(ended), 1, 1, segment, stop, is_damaged=False)


def segments(*numbers: int, timeline: int = 1) -> dict[str, datetime]:
    """Return WAL segments, each archived as many minutes after noon as its number."""
    return {f"{timeline:08X}00000000{number:08X}": at(number) for number in numbers}


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("yesterday", "is not a valid time"),
        ("2026-11-24T11:00:00", "has no time zone"),
        ("2026-11-24T12:00:01Z", "is in the future"),
        ("2026-13-24T12:00:01Z", "is not a valid time"),
        ("", "is not a valid time"),
    ],
)
def test_an_invalid_time_is_refused_in_one_line(text: str, reason: str) -> None:
    with pytest.raises(OperatorError, match=reason) as error:
        parse(text, NOON)
    assert "\n" not in str(error.value)


def test_a_target_time_may_have_a_utc_offset_or_be_latest() -> None:
    assert parse("2026-11-24T13:30:00+02:00", NOON) == at(-30)
    assert parse("latest", NOON) is None


@pytest.mark.parametrize(("read_until", "asks"), [(59, False), (30, True)])
def test_decisions_from_a_stale_standby_or_copy_are_not_taken_for_all(read_until, asks) -> None:
    plan = Plan(NOON, (), at(read_until))
    plan.compare_with_archive(at(60))
    assert plan.lacks_decisions == asks


def test_a_restore_starts_from_the_newest_earlier_backup() -> None:
    archive = Archive([backup("a", 0), backup("b", 10), backup("c", 20)], {}, {})
    assert archive.way_to(at(15))[0].label == "b"
    assert archive.way_to(at(20))[0].label == "c"


def test_a_target_time_before_the_first_backup_is_refused() -> None:
    with pytest.raises(OperatorError, match="the first ended at 2026-11-24 12:10:00 UTC"):
        Archive([backup("b", 10)], {}, {}).way_to(at(5))
    with pytest.raises(OperatorError, match="there are none"):
        Archive([], {}, {}).way_to(at(5))


def test_a_restore_uses_the_timeline_that_was_current_at_the_target_time() -> None:
    """The archive has three timelines. At minute 30, an operator restored the database to minute 5,
    which began the second. At minute 50, they restored it to minute 20, which began the third.
    """
    second = Timeline(2, at(30), {1: 0x150}, is_return=True)
    third = Timeline(3, at(50), {1: 0x250}, is_return=True)
    known = [backup("a", 0), backup("b", 40, timeline=2, stop=0x200)]
    archive = Archive(known, {2: second, 3: third}, {})
    ways = {minute: archive.way_to(at(minute)) for minute in (4, 20, 35, 45, 55)}
    assert {minute: (found.label, number) for minute, (found, number) in ways.items()} == {
        4: ("a", 1),
        20: ("a", 1),
        35: ("a", 2),
        45: ("b", 2),
        # Backup "b" is unusable here, because the third timeline branches from the first and not
        # from the second.
        55: ("a", 3),
    }


def test_a_restore_to_just_before_a_failover_uses_the_new_primarys_timeline() -> None:
    """The old primary's last writes may be archived only by the new primary."""
    archive = Archive(
        [backup("a", 0)],
        {2: Timeline(2, at(30), {1: 0x150}, is_return=False)},
        {},
    )
    assert archive.way_to(at(29)) == (archive.backups[0], 2)


def test_a_target_time_beyond_a_gap_in_the_wal_archive_is_refused() -> None:
    archive = Archive([backup("a", 0)], {}, segments(1, 2, 5, 6))
    (gap,) = archive.gaps(archive.backups[0])
    assert (gap.first[-2:], gap.last[-2:], gap.until) == ("03", "04", at(2))
    assert archive.way_to(at(1.5))[0].label == "a"
    with pytest.raises(OperatorError, match="choose a time before 2026-11-24 12:02:00 UTC"):
        archive.way_to(at(5))


def test_the_rollover_of_wal_segment_names_after_ff_is_not_taken_for_a_gap() -> None:
    names = {"0000000100000000000000FF": at(1), "000000010000000100000000": at(2)}
    assert Archive([backup("a", 0)], {}, names).gaps(backup("a", 0)) == []
