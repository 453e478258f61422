"""The domains of `sql/README.md`, and a pytest plugin that selects the tests of one."""

import re

import pytest

from common.system.paths import REPOSITORY

DOMAINS = re.findall(r"(?m)^\| `(\w+)` \|", (REPOSITORY / "sql/README.md").read_text())[::-1]
"""The domains from the bottom up. Each may call those before it."""
SUITES = {
    "analytics": "operations",
    "dba": "operations",
    "evenings": "alarms",
    "life_cycle": "alarms",
}
"""The folders of `tests/` that belong to one domain as a whole."""


def group_of(test_id: str) -> str:
    """Return a test's domain or, if it has none, the name of its folder or file in its suite."""
    _, suite, *below = test_id.replace("test_pgtap.py::test_pgtap[", "").split("/")
    return SUITES.get(suite, below[0] if below else suite)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if domain := config.getoption("domain"):
        others = [item for item in items if group_of(item.nodeid) != domain]
        items[:] = [item for item in items if group_of(item.nodeid) == domain]
        config.hook.pytest_deselected(items=others)
