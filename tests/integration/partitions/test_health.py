"""`saferoute partitions health` as an operator and a monitor use it, and its view on a standby."""

import json

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import Primary, wait_for_replay


def test_a_new_database_reports_green_partition_health(shared_db: psycopg.Connection) -> None:
    environment = owners_environment(shared_db)
    answer = saferoute_here("partitions", "health", **environment)
    assert answer.returncode == 0, answer.stderr
    assert "journey_points" in answer.stdout
    assert answer.stdout.count("green") == 2

    rows = json.loads(saferoute_here("partitions", "health", "--json", **environment).stdout)
    assert {row["parent"]: row["premade"] for row in rows} == {"journey_points": 7, "crime_data": 2}


def test_health_exits_with_1_if_something_is_red(db: psycopg.Connection) -> None:
    environment = owners_environment(db)
    db.execute("update core.migrations set began_at = now() - interval '3 days'")
    db.execute(
        "insert into core.maintenance_runs (parent, ended_at) values ('core.crime_data', now())"
    )
    db.commit()
    answer = saferoute_here("partitions", "health", **environment)
    assert answer.returncode == 1
    assert "journey_points: There has been no successful maintenance yet" in answer.stdout
    assert saferoute_here("partitions", "health", "crime_data", **environment).returncode == 0


@pytest.mark.parametrize("arguments", [["nothing"], ["nothing", "--json"]])
def test_an_unknown_partition_set_is_refused(
    shared_db: psycopg.Connection, arguments: list[str]
) -> None:
    answer = saferoute_here("partitions", "health", *arguments, **owners_environment(shared_db))
    assert answer.returncode == 2
    assert answer.stderr == (
        "saferoute: nothing is not a partitioned table: choose one of crime_data, journey_points\n"
    )


def test_an_operator_can_read_health_on_a_standby(
    db: psycopg.Connection, primary: Primary, standby: Primary
) -> None:
    wait_for_replay(primary, standby)
    with psycopg.connect(standby.conninfo(db.info.dbname)) as reader:
        reader.execute("set role operator")
        states = reader.execute("select state from ops.partition_health").fetchall()
    assert states == [("green",), ("green",)]
