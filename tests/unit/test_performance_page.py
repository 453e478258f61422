"""Tests that docs/performance.md shows the strongest peer of a result, and every missed goal."""

import json
from dataclasses import asdict

from bench.report import Result, write_result
from common.system.paths import REPOSITORY
from ops.cli.reference import performance

CALLS = "throughput of one process, my_journeys"


def record(bench, name, *results, **origin):
    (bench / name).mkdir()
    entries = [asdict(result) | {"commit": "abc"} | origin for result in results]
    (bench / name / "result.json").write_text(json.dumps(entries))


def row(page, start):
    return next(line for line in page.splitlines() if line.startswith(f"|{start}"))


def test_a_headline_result_is_compared_with_its_strongest_peer(tmp_path):
    peers = (("FastAPI", 6.6), ("PostGraphile", 1.3), ("bare", 1.1))
    record(tmp_path, "rpc", *(Result(CALLS, 1700, "1/s", *peer) for peer in peers))
    record(tmp_path, "tiles", *(Result("from a standby, p50", 5, "ms", *peer) for peer in peers))
    assert "|1.3 × PostGraphile|" in row(performance.page(tmp_path), "calls answered by one")
    assert "|6.6 × FastAPI|" in row(performance.page(tmp_path), "uncached map tile")


def test_every_missed_goal_is_listed_even_if_it_is_not_a_headline_result(tmp_path):
    record(
        tmp_path,
        "rpc",
        Result("met", 9, "s", "peer", 0.9, "<= 1"),
        Result("close", 9, "s", "peer", 1.05, "<= 1"),
        Result("far", 5, "1/s", goal=">= 10"),
        Result("lost", 1, "calls", goal="<= 0"),
        Result("answered", 99, "%", goal=">= 100"),
        Result("counted", 9, "m", "peer", 1.05, "<= 1"),
        Result("rate", 95, "rows/s", goal=">= 100"),
    )
    page = performance.page(tmp_path)
    assert "|met|" not in page
    assert "|**≤ 1 ×** (noise)|" in row(page, "close")
    assert "|**≥ 10 a second**|" in row(page, "far")
    assert "|**≤ 0 calls**|" in row(page, "lost")
    assert "|**≥ 100 %**|" in row(page, "answered")
    assert "|**≤ 1 ×**|" in row(page, "counted")
    assert "(noise)" in row(page, "rate")


def test_a_headline_result_that_misses_its_goal_stands_once_and_is_not_rounded_to_it(tmp_path):
    record(tmp_path, "tiles", Result("from a standby, p50", 5, "ms", "tipg: 10", 0.5004, "<= 0.5"))
    page = performance.page(tmp_path)
    assert page.count("|5 ms|") == 1
    assert "|0.5004 × tipg|**≤ 0.5 ×** (noise)|" in row(page, "uncached map tile")


def test_a_peer_that_has_an_entry_of_its_own_is_compared_too(tmp_path):
    ours, theirs = "p99 until it is there, 1 x 1,000", "p99, 1 x 1,000, socket.io"
    record(tmp_path, "live", Result(ours, 20, "ms"), Result(theirs, 40, "ms"))
    assert "|0.5 × socket.io|" in row(performance.page(tmp_path), "a position reaches")


def test_every_label_has_a_recorded_figure_and_every_recorded_miss_has_a_label():
    for file in REPOSITORY.glob("bench/*/result.json"):
        name = file.parent.name
        shown = dict(performance.shown(name, json.loads(file.read_text())))
        assert list(shown) == list(performance.LABELS.get(name, {}).values())
        assert all(shown.values()), name


def test_a_result_shows_its_age_in_commits(tmp_path):
    record(tmp_path, "rpc", Result(CALLS, 1, "1/s"), commit_number=100)
    record(tmp_path, "other", Result("new", 1, "s"), commit_number=700)
    assert "|600|" in row(performance.page(tmp_path), "calls answered by one")


def test_each_result_names_its_machine(tmp_path):
    record(tmp_path, "rpc", Result(CALLS, 1, "1/s"), machine="fast")
    record(tmp_path, "tiles", Result("from a standby, p50", 5, "ms"), machine="slow")
    page = performance.page(tmp_path)
    assert "A (fast) or B (slow)" in page
    assert "|A|" in row(page, "calls answered by one")
    assert "|B|" in row(page, "uncached map tile")


def test_a_benchmark_without_a_result_is_shown_as_not_measured_yet(tmp_path):
    assert "|not measured yet|" in row(performance.page(tmp_path), "one server's capacity")


def test_a_written_result_records_everything_that_the_page_shows(tmp_path):
    (tmp_path / "rpc").mkdir()
    write_result(tmp_path / "rpc", "Calls", [Result(CALLS, 1, "1/s")])
    assert "not recorded" not in performance.page(tmp_path)


def test_a_result_is_saved_in_a_source_archive(tmp_path, monkeypatch):
    monkeypatch.setattr("bench.report.REPOSITORY", tmp_path)
    monkeypatch.setattr("ops.plan.origin.REPOSITORY", tmp_path)
    write_result(tmp_path, "Calls", [Result(CALLS, 1, "1/s")])
    (saved,) = json.loads((tmp_path / "result.json").read_text())
    assert (saved["value"], saved["commit"]) == (1, "unknown")
