"""A restore neither drops an alarm nor starts an ended one again.

A rollback stands for the return to an earlier moment. tests/profile has a restore from a backup.
"""

import pytest

from tests.support.restores import CODES, HOOK, PEOPLE, SOS, WALK, WRONG_NUMBER, World


@pytest.fixture
def world(shared_db):
    return World(shared_db)


def test_the_alert_of_a_new_walker_goes_on_with_its_links_and_ledger(world):
    with world.undone_by_a_restore():
        world.one(PEOPLE)
        world.zoe(*WALK, SOS)
        assert world.sent()
        link = world.one("select tests.link('ben@mail.example')")
        seen = world.one("select api.alert_by_link(%s)", link)
    assert world.one("select api.alert_by_link(%s)", link) == seen
    assert world.sent() == []
    world.one("select tests.pass('61 seconds')")
    assert world.sent() == ["23 alert_sos call", "25 alert_sos call"]
    world.one("select api.acknowledge_by_link(%s)", link)
    assert world.one("select state from core.alerts") == "acknowledged"
    assert world.one("select count(*) from ops.verify_alert_chain(tests.id(1))") == 0
    assert world.warnings == []


def test_a_later_watch_raises_its_alarm_at_the_last_position(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(*WALK)
    assert "ben alert" in " ".join(world.sent_in_the_next_hour())
    assert world.one("select st_x(geom) from core.alerts") == -77.030123456789123


def test_what_has_ended_sends_nothing_again(world):
    world.one(PEOPLE)
    world.zoe(*WALK, SOS)
    with world.undone_by_a_restore():
        world.sent()
        world.zoe("api.end_all_alerts()", "api.end_journey(tests.walk_id())")
        assert world.sent()
    assert world.sent_in_the_next_hour() == []
    assert world.warnings == []


def test_an_all_clear_that_was_still_owed_is_sent(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(SOS)
        world.sent()
        world.zoe("api.cancel_sos(tests.id(1))")
    assert "ben cancelled" in world.sent()


def test_a_later_duress_code_works(world):
    world.one(PEOPLE)
    world.zoe(SOS)
    with world.undone_by_a_restore():
        world.zoe("api.end_all_alerts()", CODES, "api.raise_sos(tests.id(2))")
    world.zoe("api.cancel_sos(tests.id(2), '9137')")
    assert "ben duress" in world.sent()


def test_a_hidden_alert_stays_hidden_although_its_walk_was_deleted(world):
    world.one(PEOPLE)
    world.zoe(CODES, *WALK, SOS, "api.cancel_sos(tests.id(1), '9137')")
    world.zoe("api.end_journey(tests.walk_id())", "api.remove_journey(tests.walk_id())")
    with world.undone_by_a_restore():
        assert world.sent()
    assert world.sent() == []
    assert world.one("select state from core.shown_alerts") == "cancelled"
    assert world.one("select tests.open_alerts()") == 1
    assert world.warnings == []


def test_a_hidden_alert_outlives_the_deletion_of_its_account(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(CODES, SOS, "api.cancel_sos(tests.id(1), '9137')")
        world.one("select ops.close_account(tests.walker())")
    assert world.to_erase == []
    assert world.one("select count(*) from core.users") == 0
    assert world.one("select waits_for_alert from ops.deletions")
    assert "ben duress" in world.sent()


def test_contacts_who_were_deleted_by_mistake_come_back(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(SOS)
        world.db.execute("delete from core.contacts where name = 'Ben'")
    assert "ben alert_sos" in world.sent()


def test_contacts_who_were_missing_during_an_sos_are_told_at_once(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.db.execute("delete from core.contacts where name <> 'Joe'")
        world.zoe(SOS)
        assert "25 alert_sos" in world.sent()
    assert world.sent() == ["23 alert_sos", "ben alert_sos"]


def test_somebody_who_is_not_walking_keeps_a_contacts_new_address(world):
    world.one(PEOPLE)
    ben = world.one("select contact_id from core.contacts where name = 'Ben'")
    with world.undone_by_a_restore():
        world.zoe(
            f"api.update_contact('{ben}', address => 'benny@mail.example')",
            "api.accept_contact(tests.sent_token('benny@mail.example'))",
        )
    world.zoe(SOS)
    assert [message for message in world.sent() if "ben" in message] == ["benny alert_sos"]


def test_deleted_contacts_come_back_with_their_last_answer(world):
    world.one(PEOPLE)
    ben = world.one("select contact_id from core.contacts where name = 'Ben'")
    world.zoe(
        f"api.update_contact('{ben}', address => 'benny@mail.example')",
        "api.accept_contact(tests.sent_token('benny@mail.example'))",
    )
    with world.undone_by_a_restore():
        world.one("select tests.reply('+442079460125', 'STOP')")
        world.db.execute("delete from core.contacts")
        world.zoe(SOS)
    assert [each for each in world.sent() if "sos" in each] == ["23 alert_sos", "benny alert_sos"]


def test_an_open_alert_that_reaches_nobody_is_reported(world):
    with world.undone_by_a_restore():
        world.zoe(SOS)
    assert "has no contact" in world.warnings[0]


def test_dropped_deliveries_come_back_with_their_links(world):
    world.one(PEOPLE)
    world.zoe(SOS)
    world.sent()
    with world.undone_by_a_restore():
        world.db.execute("drop table core.alert_deliveries cascade")
    assert world.sent() == []
    assert world.one("select tests.seen_by_ben()")["state"] == "active"


def test_dropped_deliveries_of_an_ended_alert_are_not_sent(world):
    world.one(PEOPLE)
    world.zoe(SOS)
    with world.undone_by_a_restore():
        world.sent()
        world.zoe("api.end_all_alerts()")
        world.db.execute("drop table core.alert_deliveries cascade")
    assert world.sent_in_the_next_hour() == []


def test_somebody_who_is_not_walking_keeps_her_new_codes(world):
    with world.undone_by_a_restore():
        world.zoe(CODES)
    world.zoe(SOS, "api.cancel_sos(tests.id(1), '9137')")
    assert world.one("select tests.open_alerts()") == 1


def test_a_later_change_of_password_can_still_be_undone(world):
    world.one("select tests.sign_up_zoe()")
    with world.undone_by_a_restore():
        world.one("select auth.change_password(tests.walker(), '$argon2id$', '$argon2id$his')")
        link = world.one("select tests.sent_token('+442079460100')")
    world.one("select auth.undo_change(%s, '$argon2id$hers')", link)
    assert world.one("select password_hash from core.users") == "$argon2id$hers"


def test_a_new_account_keeps_the_number_of_a_deleted_one(world):
    world.one("select tests.sign_up_zoe()")
    world.db.execute("update core.users set user_id = tests.id(9)")
    with world.undone_by_a_restore():
        world.one("select ops.close_account(tests.id(9))")
        world.one(PEOPLE)
        world.zoe(SOS)
    assert world.one("select user_id = tests.walker() from core.users")


@pytest.mark.parametrize("calls", [WALK[:1], WALK], ids=["unwatched", "watch deleted"])
def test_an_ended_walk_without_a_watch_stays_ended(world, calls):
    world.one(PEOPLE)
    world.zoe(*calls)
    world.sent()
    with world.undone_by_a_restore():
        world.zoe("api.end_journey(tests.walk_id())")
        world.db.execute("delete from core.watches")
    assert world.one("select ended_at is not null from core.journeys")
    assert world.sent_in_the_next_hour() == world.warnings == []


def test_the_watch_of_a_deleted_account_is_not_reported(world):
    world.one(PEOPLE)
    world.zoe(*WALK)
    with world.undone_by_a_restore():
        world.one("select ops.close_account(tests.walker())")
    assert (len(world.to_erase), world.warnings) == (1, [])


@pytest.mark.parametrize("table", ["geofences", "alert_deliveries", "watches", "journeys"])
def test_a_dropped_table_does_not_cost_the_alert(world, table):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(*WALK, SOS)
        world.db.execute(f"drop table core.{table} cascade")
    assert "ben alert_sos" in world.sent()
    assert f"core.{table} cannot be read" in " ".join(world.warnings)


def test_an_alert_that_could_not_be_kept_is_reported(world):
    world.one(PEOPLE)
    world.zoe(SOS)
    with world.undone_by_a_restore():
        world.db.execute("drop table core.alerts cascade")
    assert "open alerts: 1, watches: 0" in world.warnings[-1]
    assert world.one("select tests.walker()::text") in world.warnings[-1]


def test_carrying_over_again_does_not_rewind_an_alert(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(SOS)
    world.carry_over()
    assert world.warnings == []
    world.zoe("api.end_all_alerts()")
    world.carry_over()
    assert world.one("select tests.open_alerts()") == 0


def test_every_table_of_alerts_and_walks_is_kept_or_known_not_to_be(world):
    assert world.one(
        "select array_agg(distinct c.relname::text) from pg_class as c"
        " join pg_attribute as a on a.attrelid = c.oid"
        " where c.relnamespace = 'core'::regnamespace and c.relkind in ('r', 'p')"
        " and not c.relispartition and a.attname in ('alert_id', 'journey_id', 'delivery_id')"
        " and c.relname not in (select table_name from core.carried_tables)"
    ) == ["early_cancellations", "point_quarantine"]


@pytest.mark.parametrize("reply", ["Who is this?", "OK", "STOP"])
def test_an_sos_that_went_to_a_wrong_number_reaches_the_real_contact(world, reply):
    world.one(PEOPLE)
    world.db.execute("update core.contacts set contact_user_id = null")
    world.zoe(CODES, *WALK)
    with world.undone_by_a_restore():
        world.db.execute(WRONG_NUMBER)
        world.zoe(SOS)
        world.one("select core.hold_contacts(tests.walker())")
        assert "+12025550100 alert_sos" in world.sent()
        world.one("select tests.reply('+12025550100', %s)", reply)
    assert {"23 alert_sos", "23 helper_left"} & set(sent := world.sent())
    assert "+1202" not in " ".join(sent + world.sent_in_the_next_hour())


def test_a_stop_counts_although_the_contact_was_missing(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.db.execute("delete from core.contacts")
        world.one("select tests.reply('+442079460125', 'STOP')")
    assert world.one("select state from core.contacts where name = 'Joe'") == "withdrawn"


def test_an_alert_that_was_ended_by_a_mistaken_update_goes_on(world):
    world.one(PEOPLE)
    world.zoe(SOS)
    with world.undone_by_a_restore():
        world.db.execute("update core.alerts set state = 'resolved', ended_at = now()")
    assert "ben alert_sos" in world.sent()


def test_one_unusable_alert_does_not_cost_another(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(SOS)
        world.db.execute("select tests.mum(); select api.raise_sos(tests.id(2)); reset role")
        world.db.execute("alter table core.contacts drop column priority cascade")
        world.db.execute("alter table core.alerts alter column cause drop not null")
        world.db.execute("alter table core.alerts disable trigger _800_note_update")
        world.db.execute("update core.alerts set cause = null where alert_id = tests.id(2)")
    assert "ben alert_sos" in world.sent()
    assert f"core.alerts for the alert {world.one('select tests.id(2)')}" in world.warnings[0]


def test_going_too_far_back_and_then_to_a_later_moment_loses_nothing(world):
    save = "select tests.saved_changes(now())"
    world.one(PEOPLE)
    with world.db.transaction(force_rollback=True):
        world.zoe(HOOK, *WALK, SOS)
        world.sent()
        later_moment = world.one(save)
        world.zoe("api.end_all_alerts()", "api.end_journey(tests.walk_id())")
        world.sent()
        world.one("select tests.reply('+442079460125', 'STOP')")
        world.sent()
        world.kept = world.one(save)
    with world.db.transaction(force_rollback=True):
        world.carry_over()
        world.zoe(CODES)
        world.sent()
        after_first_restore = world.one(save)
    for kept in (later_moment, after_first_restore):
        world.kept = kept
        world.carry_over()
    assert world.one("select count(*) from core.notification_endpoints") == 1
    assert world.one("select count(duress_code_digest) from core.alert_settings") == 1
    assert world.one("select state from core.contacts where name = 'Joe'") == "withdrawn"
    assert world.sent_in_the_next_hour() == []
