"""Tests that docs/performance.md shows the strongest peer of a result, and every missed goal."""

import json
from dataclasses import asdict

from bench.report import Result, write_result
from ops.cli.reference import performance

CALLS = "throughput of one process, my_journeys"


def record(bench, name, *results, **origin):
    (bench / name).mkdir()
    entries = [asdict(result) | {"commit": "abc"} | origin for result in results]
    (bench / name / "result.json").write_text(json.dumps(entries))


def row(page, start):
    return next(line for line in page.splitlines() if line.startswith(f"|{start}"))


def test_a_headline_result_is_compared_with_its_strongest_peer(tmp_path):
    peers = (("FastAPI", 6.6), ("PostGraphile", 1.3), ("commit abc", 1.1))
    record(tmp_path, "rpc", *(Result(CALLS, 1700, "1/s", *peer) for peer in peers))
    record(tmp_path, "tiles", *(Result("from a standby, p50", 5, "ms", *peer) for peer in peers))
    assert "|1.3 × PostGraphile|" in row(performance.page(tmp_path), "calls of one API")
    assert "|6.6 × FastAPI|" in row(performance.page(tmp_path), "map tile")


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
    misses = performance.page(tmp_path).partition("## Missed goals")[2]
    assert "|met|" not in misses
    assert "|<= 1 ×: **missed** by 5 %, within the tolerance|" in row(misses, "close")
    assert "|>= 10: **missed** by 50 %|" in row(misses, "far")
    assert "|<= 0: **missed**|" in row(misses, "lost")
    assert "|>= 100: **missed**|" in row(misses, "answered")
    assert "|<= 1 ×: **missed** by 5 %|" in row(misses, "counted")
    assert "within the tolerance" in row(misses, "rate")


def test_a_result_shows_its_date_and_its_age_in_commits(tmp_path):
    record(tmp_path, "rpc", Result(CALLS, 1, "1/s"), date="2026-01-02", commit_number=100)
    record(tmp_path, "other", Result("new", 1, "s"), date="2026-03-04", commit_number=700)
    assert "|2026-01-02|600|" in row(performance.page(tmp_path), "calls of one API")


def test_a_benchmark_without_a_result_is_shown_as_not_measured_yet(tmp_path):
    assert "|not measured yet|" in row(performance.page(tmp_path), "users on a quiet host")


def test_a_written_result_records_everything_that_the_page_shows(tmp_path):
    (tmp_path / "rpc").mkdir()
    write_result(tmp_path / "rpc", "Calls", [Result(CALLS, 1, "1/s")])
    assert "not recorded" not in performance.page(tmp_path)
