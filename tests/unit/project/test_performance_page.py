"""docs/performance.md takes its figures from the newest recorded results."""

from pathlib import Path

from bench.report import Result, entries_of, origin, save
from ops.cli.reference import performance


def test_every_figure_of_the_page_is_recorded():
    missing = [line for line in performance.page().splitlines() if performance.MISSING in line]
    assert not missing, "run the benchmark, or edit bench/performance.toml"


def test_the_page_shows_the_newest_result_that_a_benchmark_has_saved(tmp_path: Path) -> None:
    name = "postmaster killed on {}: outage of calls for help".format
    old = entries_of([Result(name("fast"), 4, "s")], origin() | {"commit_number": 1})
    new = entries_of([Result(name("slow"), 7, "s")], origin() | {"commit_number": 2})
    (tmp_path / "ha").mkdir()
    save(tmp_path / "ha", old + new)
    page = performance.page(tmp_path)
    assert " 7 s" in page
    assert " 4 s" not in page
