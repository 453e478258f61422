"""The failover benchmark keeps the runs of different machines apart."""

import json
from dataclasses import asdict

import pytest

from bench.ha import losses, outages, runs
from bench.ha.runs import Run
from ops.plan.origin import machine


@pytest.fixture(autouse=True)
def record(tmp_path, monkeypatch):
    made = [
        Run("switchover", seconds={"sos": 3}, at=1, origin={"machine": machine()}),
        Run("switchover", seconds={"sos": 9}, at=2, origin={"machine": "slow", "commit": "old"}),
        Run("switchover", seconds={"sos": 9}, at=3, origin={"machine": "slow", "commit": "new"}),
        Run("host dead", 0, broken={"did not end": 1}, at=4, origin={"machine": "late"}),
    ]
    monkeypatch.setattr(runs, "FILE", tmp_path / "runs.jsonl")
    runs.FILE.write_text("".join(json.dumps(asdict(run)) + "\n" for run in made))


def test_measuring_again_leaves_the_figures_of_other_machines_as_they_were():
    others = [(result, on) for result, on in outages.results() if on["machine"] != machine()]
    runs.forget(["switchover"])
    assert outages.results() == others
    result, on = others[0]
    assert (result.value, on["commit"]) == (9, "old")


def test_a_violation_names_the_machine_on_which_it_happened():
    by_measure = {result.measure: on["machine"] for result, on in losses.results()}
    assert by_measure["other rules of the checker broken"] == "late"
    assert by_measure["writes of an old primary"] == machine()


def test_the_newest_runs_are_counted_apart_without_hiding_an_earlier_loss():
    made = [
        Run("partition", 5, counts={"sos": 70}, broken={"lost": 1}, origin={"commit": "old"}),
        Run("partition", 5, counts={"sos": 20}, origin={"commit": "new"}),
        Run("replication stalled", 5, counts={"sos": 10}, origin={"commit": "new"}),
    ]
    runs.FILE.write_text("".join(json.dumps(asdict(run)) + "\n" for run in made))
    found = {result.measure: (result.value, on["commit"]) for result, on in losses.results()}
    assert found["newest runs: calls for help acknowledged"] == (30, "new")
    assert found["newest runs: calls for help or journeys lost"] == (0, "new")
    assert found["acknowledged calls for help or journeys lost"] == (1, "old")
