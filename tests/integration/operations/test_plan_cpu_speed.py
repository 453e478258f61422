"""The planner sizes one server for the speed of its cores."""

import json
import re

import pytest

from ops.plan import cpu_speed
from tests.support.command import owners_environment, saferoute_here
from tests.support.plans import refusal, rows

PEAK = ("--tier", "1M", "--scenario", "new-years-eve")


def cores_and_note(where: dict[str, str], *words: str) -> tuple[float, str]:
    """Return the forecast CPU of one server, and the note that names the speed."""
    found = json.loads(saferoute_here("plan", "traffic", *PEAK, *words, "--json", **where).stdout)
    [cores] = [row["p50"] for row in found["rows"] if row["quantity"] == "one_server_cores"]
    [note] = [note for note in found["notes"] if "cpu_speed=" in note]
    return cores, note


def test_the_speed_is_measured_and_named_so_that_the_forecast_can_be_repeated(where):
    cores, note = cores_and_note(where)
    [setting] = re.findall(r"(cpu_speed=[\d.]+) \(measured on this machine\)", note)
    assert cores_and_note(where, "--set", setting)[0] == cores


@pytest.mark.parametrize(("slowness", "speed"), [(0.1, 2.5), (1, 2.5), (2.5, 1), (5, 0.5)])
def test_the_slower_workload_decides_and_nothing_beats_the_reference(monkeypatch, slowness, speed):
    (first, first_s), (second, second_s) = cpu_speed.REFERENCE_S.items()
    times = {first: first_s / 10, second: second_s * slowness}
    monkeypatch.setattr(cpu_speed, "shortest_times", lambda: times)
    assert cpu_speed.measure() == speed


def test_faster_cores_shrink_one_server_and_leave_a_cluster_as_it_is(where):
    slow, fast = (rows(where, "traffic", *PEAK, "--set", f"cpu_speed={n}") for n in (1, 2))
    assert {name for name in slow if slow[name] != fast[name]} == {"one_server_cores"}
    assert 0.5 < fast["one_server_cores"]["p50"] / slow["one_server_cores"]["p50"] < 0.52


def test_an_operators_own_figures_replace_the_measurement(db):
    where = owners_environment(db)
    assert "cpu_speed=1 (the 2.0 GHz" in cores_and_note(where, "--set", "busy_cost_share=0.43")[1]
    db.execute("update core.plan_inputs set source = 'our server' where name = 'cpu_speed'")
    db.commit()
    assert "cpu_speed=1 (our server)" in cores_and_note(where)[1]


def test_the_settings_of_one_server_name_the_speed(where):
    words = ("deployment", "--tier", "1k", "--set", "cpu_speed=1..2")
    assert "cpu_speed=1..2 (given by --set)" in saferoute_here("plan", *words, **where).stdout


def test_an_impossible_speed_is_refused(where):
    assert "cpu_speed must be above 0" in refusal(where, "cost", "--set", "cpu_speed=0")
    assert "at most 5" in refusal(where, "cost", "--set", "cpu_speed=25")
