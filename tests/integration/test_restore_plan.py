"""The plan of a restore warns of the alarms that it would drop or bring back."""

from ops.deployment.restore_command import effect_on_alarms


def test_the_plan_counts_the_alerts_and_watches_that_would_change(db):
    db.autocommit = True

    def as_walker(*calls):
        with db.transaction():
            db.execute("select tests.authenticate_as(tests.walker())")
            db.execute(f"select {', '.join(calls)}")
        return db.execute("select clock_timestamp()").fetchone()[0]

    before = as_walker("null")
    assert effect_on_alarms(db, before) == []
    during = as_walker(
        "api.start_journey(tests.walk_id(), -77.03, 38.9)",
        "api.watch_journey(tests.walk_id())",
        "api.raise_sos()",
    )
    assert effect_on_alarms(db, during) == []
    assert effect_on_alarms(db, before) == [
        "Open alerts that vanish, without a message to their contacts: 1.",
        "Walks that are no longer watched, without a message to their walkers: 1.",
    ]
    as_walker("api.end_all_alerts()", "api.end_journey(tests.walk_id())")
    assert effect_on_alarms(db, before) == []
    assert effect_on_alarms(db, during) == [
        "Ended alerts that reopen, and may alarm their contacts again: 1.",
        "Ended walks that are watched again, and may raise false alarms: 1.",
    ]
