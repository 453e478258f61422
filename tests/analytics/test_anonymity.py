"""No query result, and no difference of two results, describes fewer than k people."""

import psycopg
import pytest

from tests.analytics.questions import fewest_people, people_counted, rows_shown

pytestmark = pytest.mark.xdist_group("analytics")

K = 10


def test_results_and_their_differences_cover_at_least_k_people(
    db: psycopg.Connection, analyst: psycopg.Connection
) -> None:
    rows, people = rows_shown(analyst), people_counted(db)
    assert len(rows) > 50
    assert all(row[3] <= len(people[row[:3]]) for row in rows), "never more than there were"
    seen = fewest_people(rows, people, K, pairs=1000)
    assert seen["fewest"] >= K
    assert seen["odd"] == 0
    assert min(seen["answers"], seen["differences"]) > 500


def test_an_erasure_does_not_reveal_which_groups_the_person_was_counted_in(
    db: psycopg.Connection,
) -> None:
    query = "select month, cell, week_part, people from analytics.walks_by_cell"
    before, people = set(db.execute(query).fetchall()), people_counted(db)
    (person,) = db.execute(
        "select user_id from core.counted_people group by 1 order by count(*) desc, 1 limit 1"
    ).fetchone()
    db.execute("select core.erase_rows('core.counted_people', 'user_id', %s, 1000)", [person])
    changed = {row[:3] for row in before ^ set(db.execute(query).fetchall())}
    theirs = {key for key in changed if person in people.get(key, ())}
    assert len(changed - theirs) > len(theirs), "most of what changes is not about the person"
    assert not any(person in group for group in people_counted(db).values())
