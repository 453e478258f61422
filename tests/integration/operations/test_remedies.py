"""Each test causes a concern, runs the command that its remedy names, and sees it end."""

import json
import re
import shlex
from datetime import UTC, datetime, timedelta

import psycopg
import pytest

from tests.support import alert_calls
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.postgres import conninfo
from tests.support.small_map import FOOTWAY, GRID, write_map


class Operator:
    def __init__(self, db):
        self.environment = owners_environment(db)
        self.environment["SAFEROUTE_REDIS_HOSTS"] = f"127.0.0.1:{free_port()}"
        db.autocommit = True
        self.db = db

    def sees(self, concern):
        query = "select state, remedy from ops.verdict() where concern = %s limit 1"
        return self.db.execute(query, [concern]).fetchone()

    def follows(self, concern, but=None, **filled_in):
        """Run the remedy's commands, but not an alternative, with values for the placeholders."""
        commands = re.findall(r"`saferoute (.*?)`", self.sees(concern)[1])
        for command in (each for each in commands if not (but and but in each)):
            words = [str(filled_in.get(word, word)) for word in shlex.split(command)]
            done = saferoute_here(*words, **self.environment)
            assert done.returncode == 0, done.stderr


@pytest.fixture
def operator(own_db):
    return Operator(own_db)


def test_an_unanswered_alert_is_the_same_in_check_and_the_verdict_until_it_is_closed(operator):
    alert_calls.add_contact(operator.db, alert_calls.MUM)
    alert_id = alert_calls.raise_sos(operator.db)
    assert operator.sees("unanswered")[0] == "yellow"
    operator.db.execute("update ops.thresholds set amount = 0 where name = 'unanswered_red_s'")
    assert operator.sees("unanswered")[0] == "red"
    checked = json.loads(saferoute_here("check", "--json", **operator.environment).stdout)
    assert [each["level"] for each in checked if each["subject"] == "unanswered"] == ["problem"]
    operator.follows("unanswered", ALERT_ID=alert_id)
    assert operator.sees("unanswered")[0] == "green"


def test_a_forgotten_lock_is_named_and_nothing_else_is_green(operator):
    operator.db.execute("update ops.thresholds set amount = 0 where name = 'lock_red_s'")
    with psycopg.connect(operator.db.info.dsn, password=operator.db.info.password) as careless:
        careless.execute("lock table core.alerts")
        operator.db.execute("set statement_timeout = '10 s'")
        found = operator.db.execute("select state, says, remedy from ops.verdict()").fetchall()
        (state, says, remedy), *others = found
        assert (state, {each[0] for each in others}) == ("red", {"unknown"})
        assert "core.alerts" in says
        operator.db.execute(re.findall("`(.*?)`", remedy)[-1])
        assert operator.sees("locks")[0] == "green"
        careless.close()


def test_messages_that_were_given_up_are_sent_again(operator):
    alert_calls.add_contact(operator.db, alert_calls.MUM)
    alert_calls.raise_sos(operator.db)
    operator.db.execute("""
        select tasks.note_failed(
            (tasks.claim_delivery(delivery_id) ->> 'claim_id')::uuid, 'HTTP 400', null, true
        ) from core.alert_deliveries where tier = 1""")
    assert operator.sees("undelivered_alerts")[0] == "red"
    operator.follows("undelivered_alerts")
    assert operator.sees("undelivered_alerts")[0] == "green"


@pytest.fixture
def town(operator, tmp_path):
    """Import a map, and return its file."""
    path = write_map(tmp_path / "town.osm.pbf", GRID)
    loaded = saferoute_here("import", "osm", path, "--city", "L'Aquila", **operator.environment)
    assert loaded.returncode == 0, loaded.stderr
    return path


def test_a_city_without_crimes_gets_them_and_gets_lost_ones_back(operator, town, tmp_path):
    assert operator.sees("crime_data")[0] == "yellow"
    query = "select st_x(st_startpoint(geom)), st_y(st_startpoint(geom)) from core.road_edges"
    rows = [
        f"robbery,{datetime.now(UTC) - timedelta(days=n + 2):%Y-%m-%d %H:%M},{lon},{lat}"
        for n, (lon, lat) in enumerate(operator.db.execute(query).fetchall()[:20])
    ]
    (file := tmp_path / "crimes.csv").write_text("\n".join(["category,date,lon,lat", *rows]))
    operator.follows("crime_data", FILE=file)
    assert operator.sees("crime_data")[0] == "green"

    [(leaf,)] = operator.db.execute("select tableoid::regclass::text from core.crime_data limit 1")
    operator.db.execute(f"truncate {leaf}; select core.note_lost_crimes()")
    assert operator.sees("partitions")[0] == "red"
    operator.follows("partitions", but="repair", FILE=file, CITY="L'Aquila")
    assert operator.sees("partitions")[0] == "green"


def test_an_old_map_is_imported_again(operator, town):
    operator.db.execute("update core.cities set imported_at = now() - interval '2 years'")
    assert operator.sees("feeds")[0] == "yellow"
    operator.follows("feeds", FILE=write_map(town, [*GRID, ([0, 101], FOOTWAY)]))
    assert operator.sees("feeds")[0] == "green"


@pytest.mark.parametrize("alternative", ["accept", "refuse"])
def test_a_waiting_incident_is_decided(operator, town, alternative):
    [(report_id,)] = operator.db.execute("""
        insert into core.incident_reports (report_id, user_id, kind, geom, occurred_at, reported_at)
        select gen_random_uuid(), gen_random_uuid(), 'robbed', st_startpoint(geom), t, t
        from core.road_edges, lateral (select now() - interval '2 days') as ago (t) limit 1
        returning report_id""")
    assert operator.sees("incidents")[0] == "yellow"
    operator.follows("incidents", but=alternative, ID=report_id, REASON="It is a duplicate.")
    assert operator.sees("incidents")[0] == "green"


@pytest.mark.parametrize("period", ["day", "month"])
def test_a_spent_budget_for_models_is_raised(operator, period):
    spend = """insert into core.ai_spending (feature, period, begins_at, amount)
        select feature, period, date_trunc(period, now(), 'UTC'), amount
        from core.ai_budgets where period = %s"""
    operator.db.execute(spend, [period])
    assert operator.sees("spending")[0] == "red"
    operator.follows("spending", AMOUNT=100)
    assert operator.sees("spending")[0] == "green"


def test_a_spent_budget_for_texts_is_raised(operator):
    operator.db.execute("""
        insert into core.message_counts
        select channel, scope, subject, period, now(), amount, now() + period
        from core.message_limits where channel = 'sms' and scope = 'spend'""")
    state, remedy = operator.sees("spending")
    assert state == "red"
    with psycopg.connect(conninfo(operator.db), options="-c role=saferoute_owner") as owner:
        owner.execute(re.search("`(.*)`", remedy)[1].replace("AMOUNT", "500"))
    assert operator.sees("spending")[0] == "green"
