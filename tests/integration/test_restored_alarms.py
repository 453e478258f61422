"""A restore neither drops an alarm nor starts an ended one again.

A rollback stands for the return to an earlier moment. tests/profile has a restore from a backup.
"""

from contextlib import contextmanager

import pytest
from psycopg.types.json import Jsonb

PEOPLE = "select tests.sign_up_zoe(), tests.name_contacts()"
WALK = (
    "api.start_journey(tests.walk_id(), -77.03, 38.9, started_at => now() - interval '1 minute')",
    "api.watch_journey(tests.walk_id())",
    "api.record_points(tests.walk_id(), json_build_array(json_build_object("
    "'recorded_at', now(), 'lon', -77.030123456789123, 'lat', 38.9, 'accuracy_m', 5)))",
)
SOS = "api.raise_sos(tests.id(1))"
CODES = "api.set_alert_settings(cancel_code => '2580', duress_code => '9137')"


class World:
    def __init__(self, db):
        self.db = db
        self.warnings = []
        db.execute("set client_min_messages = warning")
        db.add_notice_handler(lambda notice: self.warnings.append(notice.message_primary))

    def one(self, query, *arguments):
        value = self.db.execute(query, arguments or None).fetchone()[0]
        self.db.execute("reset role")
        return value

    def zoe(self, *calls):
        for call in calls:
            self.db.execute("select tests.zoe()")
            self.one(f"select {call}")

    def sent(self):
        return self.one("select tests.work()")

    def sent_in_the_next_hour(self):
        self.one("select tests.pass('1 hour')")
        query = "select tests.work_after(make_interval(mins => %s))"
        return [message for minutes in (15, 30, 45, 60) for message in self.one(query, minutes)]

    @contextmanager
    def undone_by_a_restore(self):
        moment = self.one("select clock_timestamp()")
        with self.db.transaction(force_rollback=True):
            yield
            self.db.execute("set role saferoute_owner")
            self.kept = self.one("select core.what_outlives_a_restore(%s)", moment)
        self.carry_over()

    def carry_over(self):
        self.db.execute("set role saferoute_owner")
        self.to_erase = self.one("select core.carry_over(%s)", Jsonb(self.kept))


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


def test_a_dropped_table_does_not_cost_the_alert(world):
    world.one(PEOPLE)
    with world.undone_by_a_restore():
        world.zoe(*WALK, SOS)
        world.db.execute("drop table core.geofences cascade")
    assert "ben alert_sos" in world.sent()
    assert "Could not read core.geofences" in world.warnings[0]


@pytest.mark.parametrize("mistake", ["delete from core.alerts", "drop table core.watches cascade"])
def test_an_alert_that_could_not_be_kept_is_reported(world, mistake):
    world.one(PEOPLE)
    world.zoe(SOS)
    with world.undone_by_a_restore():
        world.db.execute(mistake)
    assert "open alerts: 1, watches: 0" in world.warnings[-1]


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
        " and c.relname not in (select table_name from core.alarm_tables())"
    ) == ["point_quarantine", "removed_journeys"]
