"""A pytest plugin that ends a run with one line on what was skipped, and why."""

from collections import Counter
from collections.abc import Generator

import pytest


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> Generator[None]:
    """Print the line after pytest's own summary. `.ci/run` finds it by its first word."""
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and (skipped := terminal.stats.get("skipped")):
        reasons = Counter(report.longrepr[2].removeprefix("Skipped: ") for report in skipped)
        counts = ", ".join(f"{count} ({reason})" for reason, count in reasons.most_common())
        terminal.write_line(f"Skipped {len(skipped)} of {session.testscollected} tests: {counts}.")
