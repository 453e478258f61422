"""A walker and her contacts, in a database where a rollback stands for a restore."""

from contextlib import contextmanager

import psycopg
from psycopg.types.json import Jsonb

from ops.database.backups import repair_tables
from ops.database.backups.dropped import Dropped
from tests.support.postgres import conninfo

PEOPLE = "select tests.sign_up_zoe(), tests.name_contacts()"
WALK = (
    "api.start_journey(tests.walk_id(), -77.03, 38.9, started_at => now() - interval '1 minute')",
    "api.watch_journey(tests.walk_id())",
    "api.record_points(tests.walk_id(), json_build_array(json_build_object("
    "'recorded_at', now(), 'lon', -77.030123456789123, 'lat', 38.9, 'accuracy_m', 5)))",
)
SOS = "api.raise_sos(tests.id(1))"
HOOK = "api.add_webhook(tests.id(7), 'https://hooks.example/a')"
WRONG_NUMBER = "update core.contacts set address = '+12025550100' where priority = 1"
CODES = "api.set_alert_settings(cancel_code => '2580', duress_code => '9137')"


class World:
    def __init__(self, db):
        self.db = db
        self.warnings = []
        db.execute("set client_min_messages = warning")
        db.add_notice_handler(lambda notice: self.warnings.append(notice.message_primary))

    def one(self, query, *arguments):
        value = self.db.execute(query, arguments or None).fetchone()[0]
        self.db.execute("reset role")
        return value

    def zoe(self, *calls):
        for call in calls:
            self.db.execute("select tests.zoe()")
            self.one(f"select {call}")

    def sent(self):
        return self.one("select tests.work()")

    def sent_in_the_next_hour(self):
        self.one("select tests.pass('1 hour')")
        query = "select tests.work_after(make_interval(mins => %s))"
        return [message for minutes in (15, 30, 45, 60) for message in self.one(query, minutes)]

    @contextmanager
    def undone_by_a_restore(self):
        moment = self.one("select clock_timestamp()")
        with self.db.transaction(force_rollback=True):
            yield
            self.db.execute("set role saferoute_owner")
            self.kept = self.one("select tests.saved_changes(%s)", moment)
        self.carry_over()

    @contextmanager
    def undone_by_a_repair(self):
        """Repair what the block damages. A session that sees only committed rows is the copy."""
        yield
        with psycopg.connect(conninfo(self.db)) as copy:
            manual = repair_tables.manual_changes(copy, self.db)
            tables = repair_tables.find(copy, [change[0] for change in manual])
            damages = repair_tables.assess(tables, manual, [], Dropped())
            self.db.execute("set role saferoute_owner")
            for outcome in repair_tables.mend(copy, self.db, damages, ()):
                self.warnings += outcome.refusals
        self.one("select core.resume_alarms()")

    def carry_over(self):
        self.db.execute("set role saferoute_owner")
        self.to_erase = self.one("select tests.carry_over(%s)", Jsonb(self.kept))
