"""Tests push notifications by FCM end to end, with a real worker."""

import uuid

from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.workers import Workers, wait_until

MUM = "00000000-0000-4000-8000-000000000002"
DEVICE = """
insert into core.notification_endpoints (endpoint_id, user_id, channel, url)
values (%s, %s, 'fcm', %s)
"""


def test_an_alert_is_pushed_and_a_dead_token_removed(workers: Workers) -> None:
    db = workers.db
    with StandIns() as stand_ins:
        workers.environment |= stand_ins.settings | stand_ins.fcm.settings(
            stand_ins.url, workers.folder
        )
        alert_calls.add_contact(db, alert_calls.MUM)
        db.execute("update core.contacts set contact_user_id = %s", [MUM])
        phone, old_phone = stand_ins.fcm.install_app(), "uninstalled:APA91b"
        for token in (phone, old_phone):
            db.execute(DEVICE, [uuid.uuid4(), MUM, token])
        workers.start("alarm")
        alert_id = alert_calls.raise_sos(db)

        def pushed():
            rows = alert_calls.deliveries(db, alert_id)
            return sorted(state for channel, state, _ in rows if channel == "fcm")

        wait_until(lambda: pushed() == ["failed", "sent"])
        [record] = stand_ins.recorder.records("fcm", phone)
    assert record["message"]["notification"]["title"] == "Zoë is asking for help."
    assert record["message"]["data"]["alert_id"] == alert_id
    assert db.execute("select url from core.notification_endpoints").fetchall() == [(phone,)]
    assert phone not in workers.logs()


def test_a_late_walker_is_warned_on_her_phone(workers: Workers) -> None:
    db = workers.db
    with StandIns() as stand_ins:
        workers.environment |= stand_ins.settings
        workers.environment |= stand_ins.fcm.settings(stand_ins.url, workers.folder)
        phone, journey_id = stand_ins.fcm.install_app(), uuid.uuid4()
        for token in (phone, "uninstalled:APA91b"):
            alert_calls.call(db, "add_device", uuid.uuid4(), token)
        stand_ins.fcm.devices.add(tablet := "c" * 22)
        alert_calls.call(db, "add_device", uuid.uuid4(), tablet, True)
        alert_calls.call(db, "start_journey", journey_id, -77.03, 38.9)
        alert_calls.call(db, "watch_journey", journey_id)
        db.execute("update core.watches set expected_at = now(), next_look_at = now()")
        db.execute("select tasks.sweep_journeys()")
        workers.start("alarm")
        [record] = stand_ins.recorder.wait(1, "fcm", phone)
        [as_data] = stand_ins.recorder.wait(1, "fcm", tablet)
        tokens = "select url from core.notification_endpoints"
        wait_until(lambda: set(db.execute(tokens)) == {(phone,), (tablet,)})
    assert "Are you" in record["message"]["notification"]["body"]
    assert record["message"]["data"]["journey_id"] == str(journey_id)
    assert record["message"]["android"]["priority"] == "high"
    message = as_data["message"]
    assert message["fid"] == tablet
    assert "notification" not in message | message["android"]
    assert "Are you" in message["android"]["data"]["body"]
    assert "Are you" in message["apns"]["payload"]["aps"]["alert"]["body"]
