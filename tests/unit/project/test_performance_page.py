"""Tests that docs/performance.md and the README take their figures from the recorded results."""

import json
import re
from dataclasses import asdict

from bench.report import Result, write_result
from common.system.paths import REPOSITORY
from ops.cli.reference import performance

CALLS = "calls of four stateless hosts"


def record(bench, name, *results, **origin):
    (bench / name).mkdir()
    origin = {"commit_number": 1, "machine": "any", "date": "2026-01-02"} | origin
    entries = [asdict(result) | origin for result in results]
    (bench / name / "result.json").write_text(json.dumps(entries))


def row(page, start):
    return next(line for line in page.splitlines() if line.startswith(f"|{start}"))


def test_an_answer_takes_its_figure_machines_and_dates_from_the_results(tmp_path):
    users = Result("users at the limit", 1234, "users", goal=">= 9999")
    record(tmp_path, "capacity", users, machine="2 cores, AMD EPYC, 24 GB")
    writes = Result("users whose writes were sent", 7, "users")
    record(tmp_path, "primary", writes, machine="8 cores, slow, 4 GB", date="2026-03-04")
    answer = performance.page(tmp_path).partition("## How many users fit?")[2].partition("\n##")[0]
    assert "carries 1,234 users" in answer
    assert "capacity/README.md) (AMD EPYC, 2026-01-02)" in answer
    assert "primary/README.md) (8 cores, slow, 2026-03-04)" in answer


def test_the_load_of_an_sos_comes_from_the_name_of_its_measure(tmp_path):
    measure = "call until its texts are at the provider, p99, at 7 SOS a second"
    record(tmp_path, "alerts", Result(measure, 90, "ms"))
    assert "The load is 7 SOS a second." in performance.page(tmp_path)


def test_the_readme_gets_the_five_figures_and_keeps_its_other_lists(tmp_path):
    record(tmp_path, "risk", Result("later violence in Atlanta: the safest", 1, "", "other", 0.6))
    record(tmp_path, "routing", Result("2 km, /route/v1", 20, "ms", "Valhalla", 2.5))
    readme = performance.with_figures("- a\n\n## Figures\n\n- stale\n\n- b\n", tmp_path)
    before, _, figures, after = readme.split("\n\n")
    assert (before, after, len(figures.splitlines())) == ("- a", "- b\n", 5)
    assert "stale" not in figures
    assert re.search("20 ms.*2.5 ×", figures)
    assert "40 % less" in figures


def test_the_newest_measurement_counts_whatever_its_machine(tmp_path):
    name = "postmaster killed on {}: outage of calls for help".format
    record(tmp_path, "ha", Result(name("fast"), 4, "s"), Result(name("slow"), 7, "s"))
    file = tmp_path / "ha/result.json"
    old, new = json.loads(file.read_text())
    file.write_text(json.dumps([old, new | {"commit_number": 2}]))
    assert "a median of 7 s if" in performance.page(tmp_path)


def test_the_page_is_short_and_has_a_row_for_each_part_in_the_readme():
    readme = (REPOSITORY / "README.md").read_text()
    table = readme.partition("| part |")[2].partition("\n\n")[0]
    parts, page = re.findall(r"(?m)^\| (.*?) \|", table), performance.page()
    assert len(parts) == 9
    assert re.findall(r"(?m)^\|(.*?)\|", page)[2:] == parts
    assert len(page.split()) < 800


def test_every_figure_of_the_page_is_recorded():
    assert not [line for line in performance.page().splitlines() if performance.MISSING in line]


def test_a_benchmark_without_a_result_is_shown_as_not_measured_yet(tmp_path):
    assert "not measured yet" in row(performance.page(tmp_path), "WebSockets")


def test_a_written_result_records_everything_that_the_page_shows(tmp_path):
    (tmp_path / "scale_out").mkdir()
    write_result(tmp_path / "scale_out", "Calls", [Result(CALLS, 7, "1/s", "one", 3.9)])
    shown = row(performance.page(tmp_path), "more hosts")
    assert re.search(r"7 calls a second.*3.9 × one host.*\d{4}-\d\d-\d\d", shown)


def test_a_result_is_saved_in_a_source_archive(tmp_path, monkeypatch):
    monkeypatch.setattr("bench.report.REPOSITORY", tmp_path)
    monkeypatch.setattr("ops.plan.origin.REPOSITORY", tmp_path)
    write_result(tmp_path, "Calls", [Result(CALLS, 1, "1/s")])
    (saved,) = json.loads((tmp_path / "result.json").read_text())
    assert (saved["value"], saved["commit"]) == (1, "unknown")
