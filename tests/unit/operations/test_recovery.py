"""Parsing a restore's target time, and choosing the backup and timeline that reach it."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from ops.database.backups.carry_over import Plan
from ops.database.backups.pgbackrest import Backup
from ops.database.backups.recovery import parse
from ops.database.backups.timelines import Archive, Gap, Timeline
from ops.shared.errors import OperatorError

NOON = datetime(2026, 11, 24, 12, tzinfo=UTC)


def at(minutes: float) -> datetime:
    return NOON + timedelta(minutes=minutes)


def backup(label: str, ended: float, timeline: int = 1, stop: int = 0x100) -> Backup:
    segment = f"{timeline:08X}0000000000000001"
    return Backup(label, "full", at(ended), at(ended), 1, 1, segment, stop, is_damaged=False)


def name(timeline: int, number: int) -> str:
    return f"{timeline:08X}00000000{number:08X}"


def segments(*numbers: int, timeline: int = 1) -> dict[str, datetime]:
    """Return WAL segments, each archived as many minutes after noon as its number."""
    return {name(timeline, number): at(number) for number in numbers}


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
    assert {minute: (found.label, number) for minute, (found, number, _) in ways.items()} == {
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
    assert archive.way_to(at(29)) == (archive.backups[0], 2, None)


def test_a_failover_in_the_second_in_which_a_backup_ended_is_followed() -> None:
    archive = Archive([backup("a", 0)], {2: Timeline(2, at(0), {1: 0x150}, False)}, {})
    assert archive.way_to(at(1))[1] == 2


def test_a_gap_makes_the_time_until_the_next_backup_unreachable() -> None:
    later = replace(backup("b", 7), first_segment=name(1, 6))
    archive = Archive([backup("a", 0), later], {}, segments(1, 2, 5, 6, 7))
    gaps = [archive.way_to(at(minute))[2] for minute in (1.5, 5, 8)]
    assert gaps == [None, Gap(name(1, 3), at(2)), None]
    assert archive.unreachable(at(9)) == {at(2): at(7)}


@pytest.mark.parametrize(
    ("first", "second", "third", "missing"),
    [
        ((1, 2, 3), (4, 5), (6, 7), None),
        ((1, 2), (4, 5), (6, 7), (1, 3)),
        ((1, 2), (), (), (1, 3)),
        ((1, 2, 3, 4), (5,), (6, 7), (2, 4)),
        ((1, 2, 3), (4, 5), (7,), (3, 6)),
        # A restore does not read what a former primary has archived after the fork.
        ((1, 2, 3, 4, 9), (4, 5, 8), (6,), None),
    ],
)
def test_gaps_are_sought_along_the_timelines_of_failovers(first, second, third, missing) -> None:
    """The second timeline begins within segment 4, and the third with segment 6."""
    forks = {1: 0x4000100, 2: 0x6000000}
    # The history of the second timeline has arrived last, when its server came back.
    known = {2: Timeline(2, at(8), {1: forks[1]}, False), 3: Timeline(3, at(6), forks, False)}
    files = segments(*first) | segments(*second, timeline=2) | segments(*third, timeline=3)
    _, timeline, gap = Archive([backup("a", 0)], known, files).way_to(at(10))
    assert (timeline, gap and gap.first) == (3, missing and name(*missing))


def test_wal_that_was_dropped_last_is_a_gap_too() -> None:
    archive = Archive([backup("a", 0)], {}, segments(1, 2))
    gaps = [archive.gap(backup("a", 0), 1, name(1, written)) for written in (2, 3)]
    assert gaps == [None, Gap(name(1, 3), at(2))]


def test_a_backup_without_its_own_wal_is_passed_over() -> None:
    broken = replace(backup("b", 4, stop=0x3000100), first_segment=name(1, 3))
    found, _, gap = Archive([backup("a", 0), broken], {}, segments(1, 2, 4)).way_to(at(5))
    assert (found.label, gap) == ("a", Gap(name(1, 3), at(2)))


def test_the_rollover_of_wal_segment_names_after_ff_is_not_taken_for_a_gap() -> None:
    names = {name(1, 0xFF): at(1), "000000010000000100000000": at(2)}
    first = replace(backup("a", 0), first_segment=name(1, 0xFF))
    assert Archive([first], {}, names).gap(first, 1) is None
