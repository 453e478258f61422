"""A repair or restore corrects only what the accident touched, and undoes no revocation."""

import psycopg
import pytest

from ops.database.backups.carry_over import Plan
from tests.support.restores import CODES, HOOK, PEOPLE, SOS, WALK, WRONG_NUMBER, World

EXTEND = "api.extend_watch(tests.walk_id(), date_trunc('hour', now()) + interval '4 hours')"
DEADLINE = "select expected_at from core.watches"
MUM = "'00000000-0000-7000-8000-000000000011'"
MIGRATE = """set application_name = 'saferoute migrate';
    insert into core.migrations (number, name, checksum) values (9000, '9000_faulty', 'abc');
    {}; update core.migrations set finished_at = now() where number = 9000;
    reset application_name"""
CLOSED = "update core.alerts set state = 'resolved', ended_at = now()"
WITHDRAWN = "update core.contacts set state = 'withdrawn'"
ACCEPTED = "core.contacts where state = 'accepted' and name = 'Mum'"
TRACKER = ("api.remove_tracker(tests.id(5))", "core.trackers where digest is not null")
REVOCATIONS = [
    ("delete from core.journey_shares", "api.revoke_share('{share}')", "core.journey_shares"),
    (
        "delete from core.incident_reports",
        "api.withdraw_incident_report(tests.id(3))",
        "core.incident_reports",
    ),
    (
        "update core.journey_shares set revoked_at = now()",
        "api.revoke_share('{share}')",
        "core.journey_shares where revoked_at is null",
    ),
    ("update core.trackers set revoked_at = now(), digest = null", *TRACKER),
    ("delete from core.trackers", *TRACKER),
    (WITHDRAWN, "api.withdraw_contact(tests.sent_token('+442079460123'))", ACCEPTED),
    (WITHDRAWN, f"tests.mum(), api.leave_walker({MUM})", ACCEPTED),
    (
        "delete from core.notification_endpoints",
        "api.remove_endpoint(tests.id(7))",
        "core.notification_endpoints",
    ),
    ("delete from core.saved_places", "api.remove_place(tests.id(3))", "core.saved_places"),
    (
        "delete from core.geofences",
        "api.remove_geofence(tests.walk_id(), tests.id(3))",
        "core.geofences",
    ),
    (
        "delete from core.contact_messengers",
        "api.disconnect_messenger(tests.sent_token('+442079460123'), 'telegram')",
        "core.contact_messengers",
    ),
    (
        "update core.alert_settings set reset_due_at = null",
        "api.stop_code_reset()",
        "core.alert_settings where reset_due_at is not null",
    ),
    (
        "update core.incident_reports set state = 'withdrawn', geom = null",
        "api.withdraw_incident_report(tests.id(3))",
        "core.incident_reports where state <> 'withdrawn'",
    ),
    (
        "update core.api_keys set revoked_at = now()",
        "1; reset role; select ops.revoke_api_key(tests.id(3))",
        "core.api_keys where revoked_at is null",
    ),
]
POSSESSIONS = f"""
select core.save_place(tests.walker(), tests.id(3), 'Gym', core.position(1, 2));
update core.alert_settings set reset_due_at = now() + interval '1 day';
insert into core.api_keys (api_key_id, name, contact, digest, scopes)
values (tests.id(3), 'app', 'a@b.example', sha256('key'), array['routes']);
insert into core.incident_reports (report_id, user_id, kind, geom, occurred_at)
values (tests.id(3), tests.walker(), 'robbed', core.position(1, 2), now());
insert into core.geofences (journey_id, geofence_id, user_id, kind, min_risk)
values (tests.walk_id(), tests.id(3), tests.walker(), 'risk', 0.5);
insert into core.contact_messengers select contact_id, address, 'telegram', user_id, language, '1'
from core.contacts where contact_id = {MUM}"""


@pytest.fixture(scope="module", autouse=True)
def _moment(shared_database):
    with psycopg.connect(shared_database) as db:
        world = World(db)
        world.one(PEOPLE)
        world.zoe(HOOK, CODES, "api.add_tracker(tests.id(5), 'Phone')", *WALK)
        world.zoe("api.share_journey(tests.walk_id())")
        db.execute(POSSESSIONS)


@pytest.fixture
def world(shared_db):
    return World(shared_db)


@pytest.fixture(params=["repair", "restore"])
def undone(request, world):
    return getattr(world, f"undone_by_a_{request.param}")


@pytest.mark.parametrize(("mistake", "revocation", "in_force"), REVOCATIONS)
def test_a_revocation_that_changed_nothing_stays(world, undone, mistake, revocation, in_force):
    share = world.one("select share_id from core.journey_shares")
    with world.db.transaction(force_rollback=True):
        with undone():
            world.db.execute(mistake)
        assert world.one(f"select count(*) from {in_force}") == 1
    with undone():
        world.db.execute(mistake)
        world.zoe(revocation.format(share=share))
    assert world.one(f"select count(*) from {in_force}") == 0
    assert world.warnings == []


def test_nobody_revokes_the_missing_row_of_another(world, undone):
    with undone():
        world.db.execute("delete from core.trackers")
        world.zoe("tests.mum(), api.remove_tracker(tests.id(5))")
    assert world.one("select count(digest) from core.trackers") == 1


@pytest.mark.parametrize("mistakes_before", [0, 1, 2])
def test_the_owner_of_a_damaged_watch_keeps_her_extension(world, undone, mistakes_before):
    with undone():
        for number, zone in enumerate(("Asia/Tokyo", "America/Lima", None)):
            if number == mistakes_before:
                world.zoe(EXTEND)
                extended = world.one(DEADLINE)
            if zone:
                world.db.execute(f"set timezone = '{zone}'")
                world.db.execute("update core.watches set expected_at = clock_timestamp()")
    assert world.one(DEADLINE) == extended


def test_a_later_alert_outlives_a_truncation_and_a_restore(world):
    with world.undone_by_a_restore():
        world.zoe(SOS)
        world.db.execute("set constraints all immediate; truncate core.alerts cascade")
    assert "ben alert_sos" in world.sent()


def test_a_contact_who_was_added_again_is_explained(world):
    with world.undone_by_a_repair():
        world.db.execute("delete from core.contacts where name = 'Ben'")
        world.zoe("api.add_contact(tests.id(4), 'Ben', 'email', 'ben@mail.example', 'Zoe')")
    assert "added this contact again, who is now invited" in world.warnings[0]
    assert "violates" not in str(world.warnings)


def test_a_deleted_watch_keeps_its_extension(world, undone):
    with undone():
        world.zoe(EXTEND)
        extended = world.one(DEADLINE)
        world.db.execute("update core.watches set expected_at = now(); delete from core.watches")
    assert (world.one(DEADLINE), world.warnings) == (extended, [])


def test_a_later_alert_that_was_deleted_goes_on(world, undone):
    with undone():
        world.zoe(SOS)
        world.db.execute("delete from core.alerts")
    assert "ben alert_sos" in world.sent()


@pytest.mark.parametrize(("days", "kept"), [(29, 1), (31, 0)])
def test_a_deleted_watch_is_kept_no_longer_than_a_walk(world, days, kept):
    world.db.execute("delete from core.watches")
    world.db.execute(f"update core.manual_rows set noted_at = noted_at - interval '{days} days'")
    world.one("select ops.expire(1000, 'manual_rows')")
    assert world.one("select count(deleted_row) from core.manual_rows") == kept


def test_a_later_alert_that_was_closed_by_hand_goes_on(world, undone):
    with undone():
        world.zoe(SOS)
        world.db.execute("update core.alerts set state = 'resolved', ended_at = '2020-01-01'")
    assert "ben alert_sos" in world.sent()


@pytest.mark.parametrize(
    ("answer", "shown"),
    [
        ("cancel_sos(tests.id(1), '2580')", "cancelled"),
        ("resolve_alert(tests.id(1), '2580')", "resolved"),
        ("cancel_sos(tests.id(1), '9137')", "cancelled"),
        ("cancel_sos(tests.id(1), '0000')", "active"),
        ("cancel_sos(tests.id(1), '2580', news => 0)", "active"),
    ],
)
def test_her_answer_to_an_alert_that_was_closed_by_hand_counts(world, undone, answer, shown):
    def evening(accident):
        world.zoe(SOS)
        world.sent()
        world.db.execute(accident)
        world.zoe(f"api.{answer}")

    with world.db.transaction(force_rollback=True):
        evening("select")
        messages = {*world.sent(), *world.sent_in_the_next_hour()}
    with undone():
        evening(CLOSED)
    assert world.one("select state from core.shown_alerts") == shown
    assert {*world.sent(), *world.sent_in_the_next_hour()} == messages != set()


def test_her_answer_to_a_closed_alert_is_no_all_clear_for_a_later_call(world, undone):
    with undone():
        world.zoe(SOS)
        world.sent()
        world.db.execute(CLOSED)
        world.zoe("api.cancel_sos(tests.id(1), '2580')", "api.raise_sos(tests.id(2))")
    assert world.one("select array_agg(alert_id) = array[tests.id(2)] from core.shown_open_alerts")
    bens = [each for each in world.sent() if each.startswith("ben")]
    assert bens == ["ben alert_sos", "ben other_alarm_open"]


def test_a_manual_change_before_the_moment_stays(world, undone):
    with undone():
        world.db.execute("update core.alert_settings set reset_due_at = '2020-01-01'")
    assert world.one("select reset_due_at > now() from core.alert_settings")


def test_a_migration_is_no_decision(world, undone):
    with undone():
        world.zoe(EXTEND)
        extended = world.one(DEADLINE)
        world.db.execute(
            MIGRATE.format(
                f"{WRONG_NUMBER}; update core.watches set expected_at = now();"
                "select core.remove_place(tests.walker(), tests.id(3))"
            )
        )
    assert world.one("select address from core.contacts where name = 'Mum'") == "+442079460123"
    assert world.one("select count(*) from core.saved_places") == 1
    assert world.one(DEADLINE) == extended


def test_the_plan_does_not_call_a_migration_manual(world, capsys):
    plan = Plan(world.one("select clock_timestamp()"), ())
    world.db.execute(MIGRATE.format(WRONG_NUMBER))
    world.db.execute("update core.watches set note = 'wrong'")
    for batch in world.one("select tests.saved_changes(%s)", plan.moment)[1:]:
        plan.add(batch)
    plan.show()
    said = capsys.readouterr().out
    assert "A migration's update of core.contacts" in said
    assert "The manual update of core.watches" in said


def test_a_migration_that_runs_again_after_a_restore_is_not_undone(world):
    migration = MIGRATE.format("update core.alerts set time_zone = 'Europe/Paris'")
    with world.db.transaction(force_rollback=True):
        world.zoe(SOS)
        world.db.execute(migration)
        world.kept = world.one("select tests.saved_changes(now())")
    world.db.execute(migration)
    world.carry_over()
    assert world.one("select time_zone from core.alerts") == "Europe/Paris"


def test_a_mistake_that_the_previous_version_noted_is_undone(world):
    with world.undone_by_a_restore():
        world.db.execute("update core.watches set note = 'wrong'")
        world.db.execute("update core.manual_changes set has_keys = false")
        world.db.execute("delete from core.manual_rows")
    assert world.one("select note from core.watches") is None


def test_a_repair_brings_back_no_row_that_the_platform_deleted(world):
    with world.undone_by_a_repair():
        world.db.execute("set application_name = 'saferoute worker'")
        world.db.execute("delete from core.outbound_messages where address like 'ben%'")
        world.db.execute("reset application_name")
        others = set(world.db.execute("delete from core.outbound_messages returning message_id"))
    assert set(world.db.execute("select message_id from core.outbound_messages")) == others


def test_a_repair_names_the_walker_of_a_row_that_the_copy_lacks(world):
    with world.undone_by_a_repair():
        world.zoe(SOS)
        world.db.execute("delete from core.alert_events")
    assert f"person {world.one('select tests.walker()')}: the deleted" in world.warnings[0]


def test_a_deleted_walk_leaves_no_overwritten_value(world):
    world.db.execute("update core.journeys set origin = core.position(1, 2)")
    notes = "select count(*) from core.manual_rows where table_name = 'journeys'"
    assert world.one(notes) == 1
    world.zoe("api.end_journey(tests.walk_id(), code => '2580')")
    world.zoe("api.remove_journey(tests.walk_id())")
    assert world.one(notes) == 0


def test_an_overwritten_value_expires_with_its_row(world):
    def noted_after_expiry(*rules):
        for rule in (*rules, "manual_rows"):
            world.one("select ops.expire(1000, %s)", rule)
        query = "select table_name from core.manual_rows where fields ?| '{geom,address}'"
        return {name for (name,) in world.db.execute(query)}

    world.zoe("api.raise_sos(tests.id(1), lon => 1, lat => 2)")
    world.db.execute("update core.alerts set geom = null")
    world.db.execute("update core.outbound_messages set address = 'x', created_at = '2020-01-01'")
    with world.db.transaction(force_rollback=True):
        world.db.execute("update core.alerts set user_id = null")
        assert noted_after_expiry() == {"alerts", "outbound_messages"}
    assert noted_after_expiry("messages") == {"alerts"}
    world.db.execute("update core.alerts set state = 'resolved', ended_at = '2020-01-01'")
    assert noted_after_expiry("alerts") == set()


@pytest.mark.parametrize("person", ["walker", "contact"])
def test_an_erasure_reaches_overwritten_values_in_the_rows_of_others(world, person):
    world.zoe("api.raise_sos(tests.id(1), message => 'by the river')")
    world.sent()
    mum = world.one(f"select contact_user_id from core.contacts where contact_id = {MUM}")
    world.db.execute(
        "update core.alert_deliveries set address = '+12025550100', recipient_id = null"
    )
    world.db.execute("update core.inbox_entries set message = '{}'")
    erased, trace = mum, f"{mum}|442079460123"
    if person == "walker":
        erased, trace = world.one("select tests.walker()"), "by the river"
    notes = "select count(*) from core.manual_rows where fields::text ~ %s and user_id <> %s"
    assert world.one(notes, trace, erased) > 0
    world.one("select count(*) from core.erase_user(%s)", erased)
    assert world.one(notes, trace, erased) == 0


@pytest.mark.parametrize(
    "fault", ["drop table {} cascade", "alter table {} add check (false) not valid"]
)
def test_calls_do_not_depend_on_the_notes(world, fault):
    for table in ("core.manual_rows", "core.manual_changes"):
        world.db.execute(fault.format(table))
    world.zoe(EXTEND, TRACKER[0], SOS)
    assert "ben alert_sos" in world.sent()
    world.zoe(*["api.cancel_sos(tests.id(1), '2580')"] * 2)
    assert "ben cancelled" in world.sent()
    world.zoe("api.end_journey(tests.walk_id(), code => '2580')")
    world.zoe("api.remove_journey(tests.walk_id())")
    assert world.one("select count(*) from core.watches") == 0
