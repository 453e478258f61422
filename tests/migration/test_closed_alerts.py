"""An alert that a contact has closed keeps its stage through the upgrade."""

import pytest

from common.system.paths import REPOSITORY

AS_STORED_BEFORE = """update core.alerts set
    state = 'resolved', ended_by_role = %s, provisional_until = null,
    raised_at = now() - interval '3 hours',
    ended_at = now() - %s::interval, notice_at = now() - %s::interval"""


@pytest.mark.parametrize(
    ("by", "ended", "wrote", "stage"),
    [
        ("contact", "50 min", "50 min", "closed"),
        ("contact", "70 min", "70 min", "resolved"),
        ("contact", "70 min", "20 min", "closed"),
        ("walker", "5 min", "5 min", "resolved"),
    ],
)
def test_an_end_stays_provisional_for_as_long_as_it_would_have(db, by, ended, wrote, stage):
    db.execute("select tests.sign_up_zoe(); select tests.zoe(); select api.raise_sos(); reset role")
    db.execute(AS_STORED_BEFORE, [by, ended, wrote])
    db.execute((REPOSITORY / "migrations/0113_alerts_closed_by_contacts.sql").read_bytes())
    assert db.execute("select core.alert_stage(a) from core.alerts as a").fetchall() == [(stage,)]
