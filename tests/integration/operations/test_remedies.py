"""Each test causes a concern, runs the command that its remedy names, and sees it end."""

import json
import re
import shlex
from datetime import UTC, datetime, timedelta

import pytest

from tests.support import alert_calls
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.small_map import GRID, write_map


class Operator:
    def __init__(self, db):
        self.environment = owners_environment(db)
        self.environment["SAFEROUTE_REDIS_HOSTS"] = f"127.0.0.1:{free_port()}"
        db.autocommit = True
        self.db = db

    def sees(self, concern):
        query = "select state, remedy from ops.verdict() where concern = %s limit 1"
        return self.db.execute(query, [concern]).fetchone()

    def follows(self, concern, **filled_in):
        """Run each command of the remedy, with these values for its placeholders."""
        for command in re.findall(r"`saferoute (.*?)`", self.sees(concern)[1]):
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


def test_a_city_without_crimes_gets_them(operator, tmp_path):
    path = write_map(tmp_path / "town.osm.pbf", GRID)
    loaded = saferoute_here("import", "osm", path, "--city", "L'Aquila", **operator.environment)
    assert loaded.returncode == 0, loaded.stderr
    assert operator.sees("crime_data")[0] == "yellow"
    query = "select st_x(st_startpoint(geom)), st_y(st_startpoint(geom)) from core.road_edges"
    rows = [
        f"robbery,{datetime.now(UTC) - timedelta(days=n + 2):%Y-%m-%d %H:%M},{lon},{lat}"
        for n, (lon, lat) in enumerate(operator.db.execute(query).fetchall()[:20])
    ]
    (file := tmp_path / "crimes.csv").write_text("\n".join(["category,date,lon,lat", *rows]))
    operator.follows("crime_data", FILE=file)
    assert operator.sees("crime_data")[0] == "green"
