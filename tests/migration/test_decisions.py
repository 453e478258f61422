"""A restore to a time before core.decisions existed honours the decisions of that time."""

from uuid import uuid4

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.releases import ALERT, DATABASE, WALKER, call, server_of

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

FOUND = """select
    (select array_agg(name || ' ' || state order by name) from core.contacts),
    (select state from core.alerts), (select count(*) from core.erasures),
    (select array_agg(url) from core.notification_endpoints)"""


def test_decisions_from_before_the_upgrade_outlive_a_restore(cluster_directory):
    with server_of("a8386df", cluster_directory / "releases" / "decisions") as primary:
        live, restored = primary.conninfo(DATABASE), primary.conninfo("restored")
        with psycopg.connect(live, autocommit=True) as db:
            call(db, WALKER, "api.add_webhook(%s, 'https://hooks.example/hers')", uuid4())
            call(db, WALKER, "api.add_webhook(%s, 'https://hooks.example/his')", his := uuid4())
            call(db, WALKER, "api.add_contact(%s, 'Ex', 'sms', '+442079460002', 'Kim')", his)
            call(db, WALKER, "api.add_contact(%s, 'Jo', 'email', 'a@mail.example', 'Kim')", ALERT)
            [(moment,)] = db.execute("select now()")
            db.execute(f"create database restored template {DATABASE} owner saferoute_owner")
            call(db, WALKER, "api.cancel_sos(%s)", ALERT)
            call(db, WALKER, "api.remove_contact(%s)", his)
            call(db, WALKER, "api.update_contact(%s, address => 'b@mail.example')", ALERT)
            links = set(db.execute("table core.contact_links"))
            db.execute("select core.remove_endpoint(%s, %s)", [WALKER, his])
            db.execute("select tasks.withdraw_by_reply('+442079460001', 'STOP')")
            db.execute("select ops.close_account(gen_random_uuid())")
            list(bring_up_to_date(live, known()))
            db.execute("delete from core.notification_endpoints; delete from core.contacts")
            save = "select jsonb_agg(b)::text from core.changes_since(%s) as b"
            kept = db.execute(save, [moment]).fetchone()
        expected = (["Jo invited", "Mum withdrawn"], "cancelled", 1, ["https://hooks.example/hers"])
        with psycopg.connect(restored, autocommit=True) as db:
            list(bring_up_to_date(restored, known()))
            with db.transaction():
                batches = "select jsonb_array_elements(%s::jsonb)"
                db.execute(f"declare batches cursor for {batches}", kept)
                db.execute("select core.replay('batches')")
            assert db.execute(FOUND).fetchone() == expected
            assert set(db.execute("table core.contact_links")) == links
