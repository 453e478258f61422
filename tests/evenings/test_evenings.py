"""A sample of evenings, and the shortest story of each known fault, keep the six promises."""

from pathlib import Path

import pytest

from tests.evenings.judge import PROMISES
from tests.evenings.play import play, shortest_story
from tests.evenings.server import server_on
from tests.evenings.stories import FIRST_SEED_OF_RIDES, PLOTS, draw, plotted, read

STORIES = (Path(__file__).parent / "faults.txt").read_text().split("\n\n")
NOT_PLAYED = {
    "It changes only what a page shows.": "set_walk_note share_journey revoke_share",
    "It only takes back a check that she has added.": "remove_geofence",
    "It only tells another device to stop sending.": "continue_walk",
    "It erases a walk, which tests/life_cycle tries in every state.": "remove_journey",
    "It acts after 24 hours, which tests/sql covers.": "start_code_reset stop_code_reset",
    "It is another way to give or end consent.": "verify_contact decline_contact leave_walker",
    "The default tiers do not depend on it.": "reorder_contacts resend_contact_invitation",
}
CALLS = """select proname::text from pg_proc
where pronamespace = 'api'::regnamespace and provolatile = 'v' and (
    proargnames && '{alert_id,journey_id,contact_id,contact_ids,share_id}'
    or proname ~ 'alert|by_link|_contact|code'
) and proname !~ 'report'"""


def check(server, steps):
    verdict, _ = play(server, steps)
    assert not verdict.faults, shortest_story(server, steps, next(iter(verdict.faults)))
    return verdict.exercised


@pytest.mark.parametrize("story", STORIES, ids=lambda story: story.splitlines()[0][2:])
def test_a_known_fault_stays_mended(server, story):
    check(server, read(story))


def test_seeded_evenings_keep_every_promise(server):
    assert set().union(*(check(server, draw(seed)) for seed in range(0, 180, 3))) == set(PROMISES)


def test_the_plots_keep_every_promise_and_use_every_call_that_has_no_reason(server):
    played = set()
    for steps in map(plotted, range(3 * len(PLOTS))):
        ways = {(step.does, step.how.get("by"), *step.how) for step in steps}
        if not ways <= played:  # This keeps the test quick.
            check(server, steps)
            played |= ways
    check(
        server, read("00:00 Ana joins\n00:00 Bea joins\n00:10 Ana presses sos\n00:20 Bea withdraws")
    )
    calls = {name for (name,) in server.database.execute(CALLS)}
    unused = {name for name in calls if f"api.{name}" not in server.called}
    assert unused == set(" ".join(NOT_PLAYED.values()).split())


def test_timers_and_rides_keep_every_promise(server):
    for seed in range(20):
        check(server, draw(FIRST_SEED_OF_RIDES + seed))


def test_a_broken_rule_is_found_and_shrunk_to_a_short_story(primary, renew_template):
    fault = "a late contact was not told"
    with server_on(primary, "broken", renew_template().template_dbname) as broken:
        broken.database.execute(
            "update evening.alert_transitions set owes = '{}' where event = 'consent_changed'"
        )
        steps = next(s for s in map(draw, range(0, 300, 3)) if fault in play(broken, s)[0].faults)
        story = read(shortest_story(broken, steps, fault))
    assert len(story) <= 6 < len(steps)
    assert "accepts" in [step.does for step in story]


def test_no_caller_can_set_the_clock(shared_db):
    shared_db.execute("set evening.now = '0'; select tests.zoe()")
    [age] = shared_db.execute(
        "select statement_timestamp() - (api.raise_sos() ->> 'received_at')::timestamptz"
    ).fetchone()
    assert abs(age.total_seconds()) < 3600
    query = """select proname from pg_proc
        where pronamespace = 'api'::regnamespace and proargnames && '{now,p_now}'"""
    assert shared_db.execute(query).fetchall() == []
