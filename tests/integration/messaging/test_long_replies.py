"""A text is read before its walker is locked, and its length does not change what it says."""

import random
from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import psycopg
import pytest

from tests.support.postgres import conninfo
from tests.support.waiting import eventually

NUMBER, CHAT = "+442079460123", "77"
POCKET = "".join(random.Random(1).choices("asdfghjkl", k=1500))
REPLIES = {
    "callback": f"tasks.note_reply('twilio', '{NUMBER}', 'OK')",
    "poll": f"tasks.note_reply('twilio', '{NUMBER}', 'OK', null, 'SM1', now())",
    "gateway": f"tasks.take_reply('vonage', '{NUMBER}', 'OK', '1')",
    "chat": f"tasks.note_chat_update('telegram', '{CHAT}', 'OK', null)",
}
IS_WAITING = "select from pg_locks where not granted and relation = 'core.reply_phrases'::regclass"


@pytest.fixture
def walker(db):
    """A walker whose contact has got her SOS by SMS and in a chat."""
    user_id = uuid4()
    db.autocommit = True
    db.execute(
        """with contact as (
            insert into core.contacts
                (contact_id, user_id, name, from_name, channel, address, language, priority, state)
            values (gen_random_uuid(), %s, 'Mum', 'Ana', 'sms', %s, 'en', 1, 'accepted') returning *
        )
        insert into core.contact_messengers
        select contact_id, address, 'telegram', user_id, language, 'secret', %s from contact""",
        [user_id, NUMBER, CHAT],
    )
    db.execute(
        "select core.raise_alert(null, %s, null, 'sos', 1, 1, null, false, false)", [user_id]
    )
    db.execute("select tasks.claim_delivery(delivery_id) from core.alert_deliveries")
    return user_id


@pytest.mark.parametrize("reply", REPLIES.values(), ids=REPLIES)
def test_her_sos_does_not_wait_while_a_text_is_read(db, walker, reply):
    with (
        psycopg.connect(conninfo(db), autocommit=True) as texter,
        ThreadPoolExecutor() as pool,
    ):
        # No text can be read without the phrases, so this lock makes the reading last.
        with db.transaction():
            db.execute("lock table core.reply_phrases")
            answered = pool.submit(texter.execute, f"select {reply}")
            eventually(lambda: db.execute(IS_WAITING).rowcount)
            [is_free] = db.execute("select core.lock_walker(%s, 'try')", [walker]).fetchone()
        answered.result()
    assert is_free
    assert db.execute("select state from core.alerts").fetchall() == [("acknowledged",)]


@pytest.mark.parametrize(
    ("sender", "text", "meaning"),
    [
        ("walker", f"Help me, he is behind me {POCKET}", "own_help"),
        ("walker", f"{'👍' * 800} heeeeelp me", "own_help"),
        ("walker", "SOS\ufffd", "own_help"),
        ("walker", "he\ufffdlp me", "own_help"),
        ("walker", "HOME\ufffd", "unclear"),
        ("contact", POCKET, "unclear"),
        ("contact", f"{'thanks ' * 200} I cant", "cannot"),
        ("contact", f"{'thanks ' * 100} x1 {'thanks ' * 100} I cant", "unclear"),
    ],
    ids=lambda value: value[-20:],
)
def test_a_long_or_damaged_text_keeps_its_meaning(shared_db, sender, text, meaning):
    found = shared_db.execute("select core.reply_meaning(%s, %s)", [text, sender])
    assert found.fetchone() == (meaning,)
