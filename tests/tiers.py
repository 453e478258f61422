"""A pytest plugin that selects the tests of one part of `.ci/run`, such as `make test`."""

from collections import Counter
from collections.abc import Generator
from pathlib import Path

import pytest

from tests.migration.releases import PREVIOUS

FIRST = {
    "unit and SQL tests": ("unit/", "sql/"),
    "a whole profile, from a route to an answered SOS": (
        "profile/test_playground.py::test_the_visitor_answers_an_alarm[presses",
        "profile/test_up.py::test_the_demo_walk_is_watched_and_its_sos_delivered",
        "profile/test_up.py::test_each_role_can_connect_only_to_its_servers",
        "profile/test_up.py::test_status_",
    ),
    "calls": ("contract/test_rpc.py", "contract/test_roles.py", "contract/test_tokens.py"),
    "more hosts": ("contract/gateway/", "contract/test_budget.py", "contract/test_shutdown.py"),
    "WebSockets": (
        "contract/live/",
        "contract/test_publications.py",
        "integration/api/test_live_subscriber.py",
    ),
    "read replicas": (
        "contract/test_calls.py",
        "integration/api/test_reader_endpoint.py",
        "integration/api/test_standby.py",
        "integration/operations/test_replication.py",
    ),
    "partitions": (
        "dba/test_partman.py::test_pg_partman_drops",
        "dba/test_new_partitions.py::test_every_new_leaf",
        "integration/partitions/test_health.py",
        "integration/partitions/test_maintain.py",
        "integration/partitions/test_concurrent_sessions.py",
        "integration/partitions/test_pruning.py",
        "integration/partitions/test_archive.py",
    ),
    "Redis Cluster": ("integration/common/test_redis.py", "contract/people/test_sessions.py"),
    "rate limits": ("contract/limits/", "contract/test_api_keys.py"),
    "AI usage": ("integration/routes/test_ai_spending.py",),
    "cost and traffic": ("integration/operations/test_plan_costs.py",),
    "simulated evenings": ("evenings/test_evenings.py::test_seeded_evenings",),
    "an SOS up to its SMS": (
        "contract/test_calls_for_help.py",
        "integration/messaging/test_deliveries.py",
    ),
}
"""The first tier, by subject. Each entry is the beginning of a test's id below `tests/`."""
SLOW = (
    "sql/test_pgtap.py::test_pgtap[crime/",
    "sql/walks/sweep/test_sweep_filter.py",
    "contract/live/test_fuzz.py",
    "unit/operations/test_demo.py",
    "unit/operations/test_prometheus.py",
    "unit/web/test_browser_libraries.py",
)
"""The tests in those folders that take too long for the first tier."""
DRIFT = (
    "contract/clients/test_generated.py",
    "contract/test_description.py::test_the_committed_openapi_file_is_up_to_date",
    "contract/test_description.py::test_the_list_of_endpoints_is_up_to_date",
    "dba/test_own_objects.py::test_every_function_still_compiles",
    "integration/partitions/test_entry_page.py",
    "integration/people/test_addresses.py::test_the_numbering_plans_in_sql_match",
    "integration/project/test_reference.py",
    "integration/project/test_table_ends.py",
    "life_cycle/test_every_endpoint.py",
    "manual/test_tables.py",
    f"migration/released/test_contents.py::test_a_migrated_release_equals_a_new_installation[{PREVIOUS}]",
    "sql/test_pgtap.py::test_pgtap[rules.sql]",
    "sql/test_pgtap.py::test_pgtap[privacy/retention/schema_walk.sql]",
    "sql/test_search_path.py",
    "unit/operations/test_systemd.py::test_every_service_has_the_common_sandbox",
    "unit/project/test_imports.py",
    "unit/project/test_manual.py",
    "unit/project/test_performance_page.py",
    "unit/project/test_sql_domains.py",
    "unit/project/test_tiers.py",
)
"""The tests of `make drift`, which compare generated files and hand-kept lists with the sources."""
BROWSER = ("contract/pages/", "manual/test_site.py", "profile/test_playground.py")
"""The tests that drive a browser, which needs much of the CPU itself."""
LONG = (
    "contract/people/test_generated_client.py",
    "dba/test_peculiar_database.py",
    "growth/",
    "install/test_strangers_clone.py",
    "integration/crime/feeds/test_commands.py",
    "integration/crime/feeds/test_contents.py",
    "integration/crime/test_crime_corrections.py",
    "integration/crime/test_crime_editions.py",
    "integration/crime/test_crime_placeholders.py",
    "integration/crime/test_thin_rim.py",
    "integration/messaging/test_own_words.py",
    "integration/operations/test_backup_gaps.py",
    "integration/operations/test_backup_remedies.py",
    "integration/operations/test_backup_verification.py",
    "integration/operations/test_repair.py",
    "integration/partitions/test_retired_crimes.py",
    "migration/test_decisions.py",
    "migration/test_private_crimes.py",
    "migration/test_trafficking.py",
)
"""Slow tests of rare cases, which `.ci/run` runs only if their part is named.

With them, all parts in a row take 90 minutes on two slow cores. Keep the alarm's tests out of here.
"""
_PREFIXES = {
    "drift": tuple(f"tests/{entry}" for entry in DRIFT),
    "first": tuple(f"tests/{entry}" for entries in FIRST.values() for entry in entries),
    "browser": tuple(f"tests/{entry}" for entry in BROWSER),
    "long": tuple(f"tests/{entry}" for entry in LONG),
}
TIERS = ("drift", "first", "browser", "rest", "long", "second", "core")
"""Each test of the main suite is in one of the first five tiers.

`second` is all that `first` leaves out. `core` has the tests with that mark, and needs `-m core`.
"""
_left_out: set[str] = set()
"""The files that have tests outside the first tier."""


def _tiers_of(item: pytest.Item) -> tuple[str, ...]:
    if item.get_closest_marker("core"):
        return ("core",)
    if item.nodeid.startswith(_PREFIXES["drift"]):
        return "drift", "second"
    is_slow = item.nodeid.removeprefix("tests/").startswith(SLOW)
    if item.nodeid.startswith(_PREFIXES["first"]) and not is_slow:
        return ("first",)
    named = (tier for tier in ("browser", "long") if item.nodeid.startswith(_PREFIXES[tier]))
    return next(named, "rest"), "second"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Spare a small tier the import of the other test files, which every worker would repeat."""
    tier = config.getoption("tier")
    if not collection_path.match("test_*.py"):
        return None
    if tier == "core":
        return None if "mark.core" in collection_path.read_text() else True
    if tier not in _PREFIXES:
        return None
    name = collection_path.relative_to(config.rootpath).as_posix()
    if any(name.startswith(prefix.partition("::")[0]) for prefix in _PREFIXES[tier]):
        return None
    if tier == "first":
        _left_out.add(name)
    return True


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if (tier := config.getoption("tier")) is None:
        return
    others = [item for item in items if tier not in _tiers_of(item)]
    items[:] = [item for item in items if tier in _tiers_of(item)]
    config.hook.pytest_deselected(items=others)
    if tier == "first":
        _left_out.update(item.nodeid.partition("::")[0] for item in others)
        getattr(config, "workeroutput", {})["left_out"] = list(_left_out)


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: object) -> None:
    """Take the files from a worker, because xdist's main process collects no tests."""
    _left_out.update(getattr(node, "workeroutput", {}).get("left_out", ()))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> Generator[None]:
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and _left_out:
        folders = Counter(name.split("/")[1] for name in sorted(_left_out)).most_common()
        counts = ", ".join(f"{count} in tests/{folder}" for folder, count in folders)
        terminal.write_line(f"Left out tests of {len(_left_out)} files: {counts}.")
        terminal.write_line(
            "`make test-all` runs them too. `make test-servers` runs the tests that kill servers."
        )
