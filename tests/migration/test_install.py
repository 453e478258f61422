"""Installing the schema is idempotent."""

import psycopg

from ops.database.schema import queues, sources
from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.dump import rows, schema_text
from tests.support.postgres import conninfo


def test_installing_again_changes_nothing(new: psycopg.Connection) -> None:
    before = schema_text(new), rows(new)
    sources.install(conninfo(new), known())
    assert (schema_text(new), rows(new)) == before


def test_an_outdated_pgmq_schema_is_upgraded_and_a_current_one_keeps_its_messages(
    new: psycopg.Connection,
) -> None:
    new.autocommit = True
    version = new.execute("select obj_description('pgmq'::regnamespace)").fetchone()
    new.execute("comment on schema pgmq is 'pgmq 0.1'; drop function pgmq.send(text, jsonb)")
    list(bring_up_to_date(conninfo(new), known()))
    assert new.execute("select obj_description('pgmq'::regnamespace)").fetchone() == version
    found = "select queue_name from pgmq.list_queues() order by 1"
    assert {name for (name,) in new.execute(found)} == set(queues.NAMES)

    new.execute("select pgmq.send('alarm', '{}')")
    list(bring_up_to_date(conninfo(new), known()))
    assert new.execute("select count(*) from pgmq.q_alarm").fetchone() == (1,), "left as they were"
