"""Random queries that an analyst might run, and how many people each result describes."""

from collections import Counter
from random import Random

import psycopg

_SHOWN = """
select month, cell, week_part, people, st_xmin(geom), st_ymin(geom)
from analytics.walks_by_cell where people is not null order by id
"""
_COUNTED = """
select (c.period at time zone 'UTC')::date, c.cell, w.name, array_agg(c.user_id)
from core.counted_people as c
inner join analytics.week_parts() as w on w.week_part = c.week_part
where c.cell <> ''
group by 1, 2, 3
"""
Row = tuple[object, str, str, int, float, float]
"""Month, cell, part of the week, number of people, and the cell's western and southern edges."""


def rows_shown(analyst: psycopg.Connection) -> list[Row]:
    """Return every row of walks_by_cell that shows a number of people."""
    return analyst.execute(_SHOWN).fetchall()


def people_counted(db: psycopg.Connection) -> dict[tuple[object, ...], set[object]]:
    """Return the ids of the users counted in each month, cell and part of the week.

    Analysts cannot see this data.
    """
    return {tuple(key): set(people) for *key, people in db.execute(_COUNTED).fetchall()}


def choice(rows: list[Row], random: Random) -> set[Row]:
    """Simulate an analyst's query: return the rows that match randomly chosen filters."""
    months = {row[0] for row in rows if random.random() < 0.7}
    parts = {row[2] for row in random.sample(rows, random.randint(1, 8))}
    least = random.choice(rows)[3] if random.random() < 0.3 else 0
    west, east = sorted(random.choice(rows)[4] for _ in range(2))
    south, north = sorted(random.choice(rows)[5] for _ in range(2))
    return {
        row
        for row in rows
        if row[0] in months
        and row[2] in parts
        and row[3] >= least
        and west <= row[4] <= east
        and south <= row[5] <= north
    }


def fewest_people(
    rows: list[Row], people: dict[tuple[object, ...], set[object]], k: int, pairs: int
) -> Counter[str]:
    """Run pairs of random queries, and return statistics on how anonymous their results are.

    `fewest` is the smallest number of people that any result, or any difference of two results,
    describes. `odd` counts the pairs whose totals differ by a number that is not a multiple of k,
    which could reveal a small group.
    """
    random, seen = Random(20), Counter[str](fewest=1 << 60, odd=0)

    def ask(kind: str, chosen: set[Row]) -> None:
        if chosen:
            about = len(set().union(*(people[row[:3]] for row in chosen)))
            seen["fewest"] = min(seen["fewest"], about)
            seen[kind] += 1

    for _ in range(pairs):
        one, other = choice(rows, random), choice(rows, random)
        ask("answers", one)
        for difference in (one - other, other - one, one & other):
            ask("differences", difference)
        seen["odd"] += (sum(row[3] for row in one) - sum(row[3] for row in other)) % k != 0
    return seen
