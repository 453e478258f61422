"""Tests that SMS replies whose callback was missed are found by polling the provider."""

import json
import os
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from pathlib import Path
from typing import Any

import httpx
import psycopg
import pytest

from ops.database.schema import sources
from tests.fixtures.stand_ins import StandIns
from tests.fixtures.twilio import NUMBER, TOKEN
from tests.support import alert_calls
from tests.support.pair import Pair, serve_pair
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.waiting import ask_until
from tests.support.workers import Workers, wait_until

NOBODY = "http://127.0.0.1:1/callbacks/twilio/sms"
OUTAGE_S = 25
"""The outage lasts longer than Twilio retries a callback, so only polling can find the reply."""


@pytest.fixture
def stand_ins(workers: Workers) -> Iterator[StandIns]:
    with StandIns() as running:
        workers.environment |= running.settings
        yield running


def text(stand_ins: StandIns, words: str, **how: Any) -> None:
    """Simulate a reply that Mum sent a minute ago, and whose callback failed."""
    given = {"from": alert_calls.MUM, "text": words, "url": NOBODY, "ago_s": 60, **how}
    httpx.post(f"{stand_ins.url}/people/reply", json=given).raise_for_status()


def sent_alert(workers: Workers, message: str = "by the river") -> str:
    """Raise an alert that was sent to Mum five minutes ago, and return its id."""
    alert_id = alert_calls.raise_sos(workers.db, message)
    workers.db.execute("select tests.send_due(), tests.pass('5 minutes')")
    return alert_id


def state(db: psycopg.Connection, alert_id: str) -> str:
    query = "select state from core.alerts where alert_id = %s"
    return db.execute(query, [alert_id]).fetchone()[0]


def poll(workers: Workers) -> None:
    """Make a worker poll for replies, and wait until it has finished."""
    workers.db.execute("update core.reply_looks set looked_at = '-infinity', seen_until = now()")
    workers.enqueue("default", "fetch_replies")
    query = "select from core.reply_looks where looked_at > '-infinity'"
    wait_until(lambda: workers.db.execute(query).rowcount == 1)
    wait_until(lambda: workers.db.execute("select from pgmq.q_default").rowcount == 0)


def test_an_ok_reply_found_by_polling_acknowledges_the_alert_once_and_is_answered(
    workers: Workers, stand_ins: StandIns
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_id = sent_alert(workers)
    text(stand_ins, "OK")
    text(stand_ins, "OK", **{"from": "+442079460999"})
    workers.start("default")
    poll(workers)
    wait_until(lambda: state(workers.db, alert_id) == "acknowledged")
    [answer] = stand_ins.recorder.wait(1, "sms")
    assert answer["address"] == alert_calls.MUM
    assert answer["text"].startswith("Thank you for helping Zoe")
    poll(workers)
    assert alert_calls.events(workers.db, alert_id).count("acknowledged") == 1
    assert len(stand_ins.recorder.records("sms_list")) >= 2
    assert [each for each in stand_ins.recorder.records("sms") if each["service"] == "sms"] == [
        answer
    ]
    assert alert_calls.MUM not in workers.logs()


def test_an_ok_does_not_acknowledge_a_later_alert(workers: Workers, stand_ins: StandIns) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    first = sent_alert(workers)
    text(stand_ins, "OK")
    second = alert_calls.raise_sos(workers.db)
    workers.db.execute(
        "update core.alert_deliveries set attempts = 1, state = 'sent', sent_at = now()"
        " where alert_id = %s and tier = 1",
        [second],
    )
    workers.start("default")
    poll(workers)
    wait_until(lambda: state(workers.db, first) == "acknowledged")
    assert state(workers.db, second) == "active"


@pytest.mark.parametrize("sender", [NUMBER, "MG" + "5afe" * 8])
def test_a_missed_stop_withdraws_consent(
    workers: Workers, stand_ins: StandIns, sender: str
) -> None:
    """Polling also works for a messaging service, whose numbers are not in the settings."""
    workers.environment["SAFEROUTE_TWILIO_NUMBER"] = sender
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    sent_alert(workers)
    # Fill more than one page of the list with other replies.
    for number in range(25):
        text(stand_ins, f"Hello {number}", **{"from": f"+4420794609{number:02}"})
    text(stand_ins, "STOP", ago_s=90)
    workers.start("default")
    poll(workers)
    query = "select state, blocked_by from core.contacts"
    wait_until(lambda: workers.db.execute(query).fetchone() == ("withdrawn", NUMBER))


def test_a_malformed_list_is_polled_again(workers: Workers, stand_ins: StandIns) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_id = sent_alert(workers)
    text(stand_ins, "OK")
    workers.start("default")
    for nonsense in ("", "<html>Bad gateway</html>", "[]", '{"messages": null}'):
        stand_ins.recorder.behave("nonsense", service="sms_list", text=nonsense, times=1)
        asked = len(stand_ins.recorder.records("sms_list"))
        poll(workers)
        wait_until(lambda asked=asked: len(stand_ins.recorder.records("sms_list")) > asked)
        assert state(workers.db, alert_id) != "acknowledged"
    assert "twilio: could not list the received SMS, HTTP 200" in workers.logs()
    poll(workers)
    wait_until(lambda: state(workers.db, alert_id) == "acknowledged")
    assert "Traceback" not in workers.logs()


def test_invalid_unicode_in_one_reply_does_not_block_the_others(
    workers: Workers, stand_ins: StandIns
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_id = sent_alert(workers)
    came = {"direction": "inbound", "to": NUMBER, "from": alert_calls.MUM}
    minute_ago = datetime.now(UTC) - timedelta(minutes=1)
    entries: list[Any] = [
        {**came, "sid": f"SM{number}", "body": body, "date_sent": format_datetime(minute_ago)}
        for number, body in enumerate(["\ud83d", "\0", None, "OK"])
    ]
    listed = json.dumps({"messages": ["nonsense", {}, *entries]})
    stand_ins.recorder.behave("nonsense", service="sms_list", text=listed)
    workers.start("default")
    poll(workers)
    wait_until(lambda: state(workers.db, alert_id) == "acknowledged")
    assert "Traceback" not in workers.logs()


@pytest.mark.servers
def test_an_ok_reply_during_an_outage_acknowledges_the_alert_within_a_minute_of_recovery(
    cluster_directory: Path, tmp_path: Path
) -> None:
    port = free_port()
    public = f"http://127.0.0.1:{port}"
    known = {"SAFEROUTE_PUBLIC_URL": public, "SAFEROUTE_TWILIO_AUTH_TOKEN": TOKEN}
    with (
        StandIns() as stand_ins,
        serve_pair(cluster_directory, SAFEROUTE_API_PORT=str(port), **known) as pair,
        started_on(pair, tmp_path, {**stand_ins.settings, **known}) as workers,
    ):
        alert_calls.add_contact(workers.db, alert_calls.MUM)
        for queue in ("beat", "alarm", "default"):
            workers.start(queue)
        alert_id = alert_calls.raise_sos(workers.db)
        stand_ins.recorder.wait(1, "sms", alert_calls.MUM)
        pair.primary.stop("immediate")
        began = time.monotonic()
        webhook = f"{public}/callbacks/twilio/sms#rc=5&rp=all"
        reply = {"from": alert_calls.MUM, "text": "OK", "url": webhook, "fallback": webhook}
        answered = httpx.post(f"{stand_ins.url}/people/reply", json=reply, timeout=60).json()
        assert answered["status"] != 200, "nobody could take it"
        time.sleep(max(0, OUTAGE_S - (time.monotonic() - began)))
        pair.primary.start()
        with psycopg.connect(conninfo_of_pair(pair), autocommit=True) as db:
            ask_until(lambda: state(db, alert_id) == "acknowledged", seconds=60, pause_s=0.5)


def conninfo_of_pair(pair: Pair) -> str:
    return Primary(pair.primary, pair.password).conninfo("postgres")


@contextmanager
def started_on(pair: Pair, folder: Path, settings: dict[str, str]) -> Iterator[Workers]:
    """Yield `Workers` for this database, and kill their processes on exit."""
    where = conninfo_of_pair(pair)
    sources.set_passwords(where, {"worker": pair.password})
    database = {
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{pair.primary.port}",
        "SAFEROUTE_DATABASE": "postgres",
        "SAFEROUTE_WORKER_PASSWORD": pair.password,
        "SAFEROUTE_ENV_FILE": os.devnull,
    }
    with closing(psycopg.connect(where, autocommit=True)) as db:
        workers = Workers(db, {**os.environ, **settings, **database}, folder)
        try:
            yield workers
        finally:
            for process in workers.processes:
                process.kill()
                process.wait()
            sys.stderr.write(workers.logs())
