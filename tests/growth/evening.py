"""A walk that ends in an alarm and an SOS, with every call of the life cycle's tests on the way.

All deadlines are far away and are reached on purpose, so a slow machine plays the same evening.
"""

from datetime import UTC, datetime, timedelta
from hashlib import sha256

import psycopg

from tests.growth.town import MeteredTown
from tests.life_cycle.calls import Dice, calls_of
from tests.life_cycle.walker import CANCEL_CODE, LAT, LON, Walker

# These calls depend on the real clock, so the evening makes them only at the right moments.
_TIMED = ("escalate", "nudge", "tidy", "sweep_journeys", "sound_alarm", "sweep_access")


def play(town: MeteredTown, zoe: Walker) -> None:
    town.scene = "on a walk"
    _set_out(town, zoe)
    _upload(town, zoe)
    _wait(town, minutes=1)
    _try_every_call(town, zoe, "server", only="auth.")

    town.scene = "warned"
    _wait(town, minutes=60)
    _wait(town, minutes=31)
    _try_every_call(town, zoe, "phone")

    town.scene = "in an alarm"
    _wait(town, minutes=31)
    zoe.find_alarm()
    town.rehearse("api.end_journey", zoe.walk, None, True, CANCEL_CODE, user_id=zoe.user_id)
    town.rehearse("tasks.note_reply", "twilio", zoe.phone, "OK")

    town.scene = "in an SOS"
    zoe.sos()
    points = [zoe.position() | {"recorded_at": datetime.now(UTC).isoformat()}]
    town.rehearse("api.record_points_by_link", zoe.link("Zoë", "/check-in"), points)
    zoe.call("record_alert_points", points=points)
    _escalate(town)
    town.work()
    _escalate(town)
    _claim(town, zoe)
    _try_every_call(town, zoe, "phone", "contact", "server")
    _lose_messages(town, zoe)
    _watch_live(town, zoe)
    _monitor(town, zoe)

    town.scene = "answered"
    town.run("api.acknowledge_by_link", zoe.link("Ben"))
    town.run("api.resume_by_link", zoe.link("Ben"))
    zoe.call("resolve_alert", alert_id=zoe.ids["alert_id"], code=CANCEL_CODE)
    zoe.call("end_journey", journey_id=zoe.walk, arrived=True, code=CANCEL_CODE)
    town.work()
    town.rehearse("api.remove_journey", zoe.walk, user_id=zoe.user_id)
    zoe.call("revoke_share", share_id=zoe.ids["share_id"])
    town.run("live.share_end", _digest(zoe.ids["link"].partition("#")[2]))


def _digest(secret: str) -> bytes:
    return sha256(secret.encode()).digest()


def _wait(town: MeteredTown, minutes: int) -> None:
    town.passed += timedelta(minutes=minutes)
    town.work()


def _set_out(town: MeteredTown, zoe: Walker) -> None:
    """Start the watch, and give her one of everything that a call can show or remove."""
    later = town.began + timedelta(hours=10)
    zoe.watch(check_in_every="1 hour", grace="30 minutes", silence_after=None, expected_at=later)
    area = {"kind": "enter", "lon": LON, "lat": LAT + 0.01, "radius_m": 50}
    zoe.call("add_geofence", journey_id=zoe.walk, geofence_id=zoe.new_id(), **area)
    zoe.call("add_webhook", endpoint_id=zoe.new_id(), url="https://hook.example/0")
    zoe.call("start_code_reset")
    zoe.call("stop_code_reset", code=CANCEL_CODE)
    code = zoe.invitations["Invited"]["code"]
    town.rehearse("api.verify_contact", zoe.contacts["Invited"], code, user_id=zoe.user_id)
    town.rehearse("api.contact_invitation", zoe.invitation("Invited"))
    town.rehearse("api.decline_contact", zoe.invitation("Invited"))
    town.rehearse("api.disconnect_messenger", zoe.invitation("Ben"), "ntfy")
    town.rehearse("api.resend_contact_invitation", zoe.contacts["Invited"], user_id=zoe.user_id)
    town.rehearse("api.my_walkers", user_id=zoe.mum_id)


def _upload(town: MeteredTown, zoe: Walker) -> None:
    upload = {"journey_id": zoe.walk, "points": [zoe.position()]}
    town.run("core.record_points_together", [zoe.user_id], [upload])
    key = _digest(zoe.ids["key"])
    town.run("tasks.track_url_for", key)
    for name in ("core.route_reports", "core.store_reports"):
        # In a list of bytes, psycopg's `sql.quote` would double a byte that is an apostrophe.
        town.rehearse(name, [rf"\x{key.hex()}"], ["osmand"], [False], [[zoe.position()]])


def _escalate(town: MeteredTown) -> None:
    town.arrange("""
        update alerts set due_at = due_at - interval '5 minutes' where ended_at is null;
        update owed_messages set due_at = due_at - interval '5 minutes'""")
    town.run("tasks.escalate")


def _claim(town: MeteredTown, zoe: Walker) -> None:
    """Leave one message of each kind claimed, and another one due."""
    for name in ("Aunt", "Uncle"):
        town.run("auth.request_code", "sign_up", "email", zoe.address(name), "en", None)
    for kind, prefix, due in (
        ("delivery", "", "alert_deliveries where state = 'queued' and channel = 'sms'"),
        ("message", "message_", "outbound_messages where status = 'queued'"),
    ):
        first, second, *_ = town.column(f"select {kind}_id::text from core.{due} order by address")
        zoe.ids[f"{prefix}claim_id"] = town.run(f"tasks.claim_{kind}", first, "1 day")["claim_id"]
        zoe.ids[f"due_{kind}_id"] = second
    town.arrange("""truncate pgmq.q_alarm, pgmq.q_default;
        update alert_deliveries set next_attempt_at = now() - interval '2 minutes'
        where state = 'queued' and claim_id is null""")
    town.run("tasks.nudge", 100)
    town.run("tasks.wait_for_task", "alarm", "0", "0")
    town.run("tasks.note_heartbeat", "server", "worker-alarm-1", "worker-alarm", "stack", False)
    town.run("tasks.note_auxiliary_programs", "server", "stack", {"gateway": True})


def _try_every_call(town: MeteredTown, zoe: Walker, *actors: str, only: str = "") -> None:
    """Make each call and roll it back. One that is refused here must succeed in another scene."""
    ids = dict(zoe.ids)
    for call in calls_of(town, *actors):
        is_timed = call.name.removeprefix("tasks.") in _TIMED
        if call.is_route or is_timed or not call.name.startswith(only):
            continue
        arguments = call.arguments(zoe, Dice(call.name + town.scene, [CANCEL_CODE]))
        arguments.setdefault("limit", 5)  # A page is then full at both sizes.
        zoe.ids = dict(ids)
        try:
            town.measure(call.name, call.user_id(zoe), arguments, is_kept=False)
        except psycopg.Error as error:
            if not (error.sqlstate or "").startswith(("SR", "PGRST")):
                raise


def _lose_messages(town: MeteredTown, zoe: Walker) -> None:
    """Let a receipt fail to come, an address die, and a contact leave his chat."""
    town.run("tasks.plan_providers", zoe.ids["claim_id"], ["twilio", "kannel"], ["twilio"])
    town.run("tasks.note_sent", zoe.ids["claim_id"], "twilio", "SM1")
    town.arrange("update delivery_providers set receipt_due_at = now() where provider = 'twilio'")
    town.run("tasks.resend_unconfirmed")
    town.run("tasks.note_dead_address", zoe.ids["due_delivery_id"])
    failing = f"('{zoe.user_id}', '{zoe.phone}')"
    town.arrange(f"insert into failing_addresses (user_id, address) values {failing}")
    zoe.call("my_unreachable_addresses")
    (chat,) = town.column("select address from core.contact_messengers")
    town.rehearse("tasks.note_chat_update", "ntfy", chat, "/stop", None)


def _watch_live(town: MeteredTown, zoe: Walker) -> None:
    (bookmark,) = town.column("select bookmark from live.changes_since(null)")
    zoe.call("set_walk_note", journey_id=zoe.walk, note="By the bridge")
    town.run("live.changes_since", bookmark)
    town.run("live.open_share", _digest(zoe.ids["link"].partition("#")[2]))
    town.run("live.share_leases", [zoe.ids["share_id"]], [zoe.walk])
    town.run("live.may_watch", zoe.mum_id, zoe.walk)
    town.run("live.watcher_leases", [zoe.mum_id], [zoe.walk])
    town.run("live.journey_snapshot", zoe.walk, 0, "exact", True)
    town.run("live.journeys_since", [zoe.walk], [0])
    town.run("live.journey_alerts", [zoe.walk])
    town.run("live.inboxes_since", [zoe.mum_id], [0])
    town.run("api.alert_by_link", zoe.link("Ben"))


def _monitor(town: MeteredTown, zoe: Walker) -> None:
    """Read the operator's page and the metrics, and e-mail the concerns."""
    for page in ("concerns", "limits", "partitions", "queues", "spending"):
        town.run(f"api.operator_{page}", user_id=zoe.mum_id)
    for name in ("queue_state", "outside_state", "unreached_alerts", "overdue_work", "self_test"):
        town.run(f"tasks.{name}")
    town.run("tasks.vacuum_holders")
    town.run("tasks.note_counters")
    town.run("tasks.claim_concern_look")
    disk = {"subject": "disks", "level": "problem", "text": "x"}
    town.run("tasks.note_readings", "host", [{"probe": "disks", "findings": [disk]}])
    town.run("tasks.verdict", False)
    town.run("tasks.find_concern_news")
    town.run("tasks.finish_concern_look")
