"""Tests that docs/performance.md and the README take their figures from the recorded results."""

import json
import re
from dataclasses import asdict

from bench.report import Result, write_result
from ops.cli.reference import performance

CALLS = "throughput of one process, my_journeys"


def record(bench, name, *results, **origin):
    (bench / name).mkdir()
    entries = [
        asdict(result) | {"commit_number": 1, "machine": "any"} | origin for result in results
    ]
    (bench / name / "result.json").write_text(json.dumps(entries))


def row(page, start):
    return next(line for line in page.splitlines() if line.startswith(f"|{start}"))


def test_a_headline_result_is_compared_with_its_strongest_peer(tmp_path):
    peers = (("FastAPI", 6.6), ("PostGraphile", 1.3), ("bare", 1.1))
    record(tmp_path, "rpc", *(Result(CALLS, 1700, "1/s", *peer) for peer in peers))
    record(tmp_path, "tiles", *(Result("from a standby, p50", 5, "ms", *peer) for peer in peers))
    assert "|1.3 × PostGraphile|" in row(performance.page(tmp_path), "calls answered by one")
    assert "|6.6 × FastAPI|" in row(performance.page(tmp_path), "an uncached map tile")


def test_an_answer_takes_its_figure_load_and_machines_from_the_results(tmp_path):
    users = Result("users at the limit", 1234, "users", goal=">= 9999")
    record(tmp_path, "capacity", users, Result("at the limit: calls", 56, "1/s"), machine="fast")
    record(tmp_path, "primary", Result("uploads", 7, "1/s"), machine="slow", commit_number=9)
    answer = performance.page(tmp_path).partition("## How many users fit?")[2].partition("\n##")[0]
    assert "carries 1,234 users" in answer
    assert "56 calls a second" in answer
    assert "capacity/README.md) ran on fast (age 8)" in answer
    assert "primary/README.md) ran on slow (age 0)" in answer


def test_the_load_of_an_sos_comes_from_the_name_of_its_measure(tmp_path):
    measure = "call until its texts are at the provider, p99, at 7 SOS a second"
    record(tmp_path, "alerts", Result(measure, 90, "ms"))
    assert "**Load:** 7 SOS a second," in performance.page(tmp_path)


def test_the_readme_gets_the_five_figures_and_keeps_its_other_lists(tmp_path):
    record(tmp_path, "risk", Result("later violence in Atlanta: the safest", 1, "", "other", 0.6))
    record(tmp_path, "routing", Result("2 km, /route/v1", 20, "ms", "Valhalla", 2.5))
    readme = performance.with_figures("- a\n\n## Figures\n\n- stale\n\n- b\n", tmp_path)
    before, _, figures, after = readme.split("\n\n")
    assert (before, after, len(figures.splitlines())) == ("- a", "- b\n", 5)
    assert "stale" not in figures
    assert re.search("20 ms.*2.5 ×", figures)
    assert "40 % less" in figures


def test_a_peer_that_has_an_entry_of_its_own_is_compared_too(tmp_path):
    ours, theirs = "p99 until it is there, 1 x 1,000", "p99, 1 x 1,000, socket.io"
    record(tmp_path, "live", Result(ours, 20, "ms"), Result(theirs, 40, "ms"))
    assert "|0.5 × socket.io|" in row(performance.page(tmp_path), "time until a position")


def test_every_figure_of_the_page_is_recorded():
    assert not [line for line in performance.page().splitlines() if performance.MISSING in line]


def test_a_result_shows_its_age_in_commits(tmp_path):
    record(tmp_path, "rpc", Result(CALLS, 1, "1/s"), commit_number=100)
    record(tmp_path, "other", Result("new", 1, "s"), commit_number=700)
    assert "|600|" in row(performance.page(tmp_path), "calls answered by one")


def test_each_result_names_its_machine(tmp_path):
    record(tmp_path, "rpc", Result(CALLS, 1, "1/s"), machine="fast")
    record(tmp_path, "tiles", Result("from a standby, p50", 5, "ms"), machine="slow")
    page = performance.page(tmp_path)
    assert "A (slow) or B (fast)" in page
    assert "|B|" in row(page, "calls answered by one")
    assert "|A|" in row(page, "an uncached map tile")


def test_a_benchmark_without_a_result_is_shown_as_not_measured_yet(tmp_path):
    assert "|not measured yet|" in row(performance.page(tmp_path), "an uncached map tile")


def test_a_written_result_records_everything_that_the_page_shows(tmp_path):
    (tmp_path / "rpc").mkdir()
    write_result(tmp_path / "rpc", "Calls", [Result(CALLS, 1, "1/s")])
    assert "|1 a second||A|0|" in row(performance.page(tmp_path), "calls answered by one")


def test_a_result_is_saved_in_a_source_archive(tmp_path, monkeypatch):
    monkeypatch.setattr("bench.report.REPOSITORY", tmp_path)
    monkeypatch.setattr("ops.plan.origin.REPOSITORY", tmp_path)
    write_result(tmp_path, "Calls", [Result(CALLS, 1, "1/s")])
    (saved,) = json.loads((tmp_path / "result.json").read_text())
    assert (saved["value"], saved["commit"]) == (1, "unknown")
