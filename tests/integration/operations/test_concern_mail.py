"""Tests that a worker e-mails the operator what the database and `saferoute check` find."""

import pytest
from psycopg.types.json import Jsonb

from common.system.findings import Finding, reading
from tests.fixtures.stand_ins import StandIns
from tests.support.serving import NO_REDIS
from tests.support.workers import Workers, wait_until


@pytest.mark.servers
def test_the_operator_gets_concerns_and_the_problems_of_check_in_one_mail(workers: Workers) -> None:
    workers.db.execute("update core.self_test set failures = 2, problem = 'Start nginx.'")
    found = Jsonb([reading("secrets", [Finding("secrets", "problem", "None is set.")])])
    workers.db.execute("select ops.note_readings('a', %s, true)", [found])
    workers.db.execute("select core.find_concern_news(now() - interval '1 minute')")
    with StandIns() as stand_ins:
        workers.start(
            "default",
            **stand_ins.settings,
            SAFEROUTE_OPERATOR_EMAIL="ops@example.org",
            SAFEROUTE_PUBLIC_URL=stand_ins.url,
            SAFEROUTE_REDIS_HOSTS=NO_REDIS,
            SAFEROUTE_ROUTING_SOCKET=str(workers.folder / "none.sock"),
        )
        workers.db.execute("update core.self_test set started_at = now()")
        workers.enqueue("default", "mail_concerns")
        workers.enqueue("default", "mail_concerns")
        wait_until(
            lambda: workers.db.execute(
                "select max(mailed_at) from core.mailed_concerns"
            ).fetchone()[0]
        )
        [mail] = stand_ins.recorder.records("email", "ops@example.org")
    assert mail["subject"].startswith("[Safe Route] New: ")
    assert "New, act now: Self-test of the alarm" in mail["text"]
    assert "Start nginx." in mail["text"]
    assert "None is set." in mail["text"]
