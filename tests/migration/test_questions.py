"""Paused watches and an operator's own replies keep their meaning after the migration."""

import pytest

from common.system.paths import REPOSITORY
from ops.database.schema import command
from tests.support.postgres import conninfo

PAUSE = """update core.watches set
    reason = 'alert_closed', excused_until = now(), expected_at = now() + %s::interval"""


def migrate(db, name):
    db.execute((REPOSITORY / "migrations" / name).read_bytes())


@pytest.mark.parametrize(
    ("deadline", "watch", "told"),
    [
        ("1 hour", ("active", "alert_ended"), []),
        ("0", ("ended", "alert_closed"), ["00 watch_ended"]),
    ],
)
def test_a_paused_watch_goes_on_only_for_a_deadline_that_is_ahead(db, deadline, watch, told):
    db.execute("""select tests.sign_up_zoe(); select tests.zoe();
        select api.start_journey(tests.id(1), -77.03, 38.9);
        select api.watch_journey(tests.id(1)); reset role""")
    db.execute(PAUSE, [deadline])
    migrate(db, "0079_paused_watches.sql")
    assert db.execute("select state, reason from core.watches").fetchall() == [watch]
    assert db.execute("select tests.work()").fetchone() == (told,)


def test_an_operators_own_yes_does_not_come_to_mean_home(db):
    db.execute("""insert into core.reply_phrases (phrase, language, meaning, sender) values
        ('onderweg', 'nl', 'yes', 'anybody'),
        ('thuis', 'nl', 'yes', 'walker'), ('thuis', 'nl', 'home', 'walker')""")
    migrate(db, "0078_words_of_questions.sql")
    query = "select core.reply_meaning(w, 'walker') from unnest('{onderweg,thuis,yes}'::text[]) w"
    assert db.execute(query).fetchall() == [("coming",), ("home",), ("yes",)]


def test_an_operators_phrases_are_kept_and_those_that_no_longer_act_are_named(db, capsys):
    db.execute("""insert into core.reply_phrases (phrase, language, meaning, sender) values
        ('ik ben thuis', 'nl', 'home', 'walker'), ('bedankt', 'nl', 'filler', 'anybody'),
        ('ze belde', 'nl', 'met', 'contact'), ('hoi, binnen', 'nl', 'home', 'walker');
        update core.migrations set finished_at = null where number = 87""")
    db.commit()
    list(command.apply(conninfo(db)))
    warnings = [line for line in capsys.readouterr().err.splitlines() if "no longer acts" in line]
    assert [line.split('"')[1] for line in warnings] == ["hoi, binnen", "ze belde"]
    query = """select count(*), core.reply_meaning('Ik ben thuis, bedankt', 'walker')
        from core.reply_phrases where language = 'nl'"""
    assert db.execute(query).fetchone() == (4, "home")
