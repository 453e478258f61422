"""A pytest plugin for skipped tests, which ends a run with one line on their reasons."""

import os
from collections import Counter
from collections.abc import Generator
from typing import NoReturn

import pytest

_running: list[pytest.Item] = []


def skip_outside_ci(reason: str) -> NoReturn:
    """Skip the test because something is missing, or fail it if this is CI."""
    if os.environ.get("CI", "").lower() not in ("", "0", "false"):
        pytest.fail(f"CI must run this test, but {reason}", pytrace=False)
    pytest.skip(reason)


def require_mark() -> None:
    """Fail the running test unless it has the mark by which `test_strangers_clone.py` finds it."""
    if _running and not _running[-1].get_closest_marker("outside"):
        pytest.fail("This test needs data files or the git history. Add @pytest.mark.outside.")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    _running.append(item)
    try:
        return (yield)
    finally:
        _running.pop()


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> Generator[None]:
    """Print the line after pytest's own summary. `.ci/run` finds it by its first word."""
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and (skipped := terminal.stats.get("skipped")):
        reasons = Counter(report.longrepr[2].removeprefix("Skipped: ") for report in skipped)
        counts = ", ".join(f"{count} ({reason})" for reason, count in reasons.most_common())
        terminal.write_line(f"Skipped {len(skipped)} of {session.testscollected} tests: {counts}.")
