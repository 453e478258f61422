"""The SQL keeps the order of the domains in `sql/README.md`, and the tests use the same names."""

import re
import tomllib

import pytest

from common.system.paths import REPOSITORY
from ops.database.schema.sources import SQL
from ops.database.schema.statements import all_made, statements
from tests.domains import DOMAINS, SUITES, group_of

ENTRY_POINTS = ("api", "auth", "live", "tasks")
LEVELS = {name: level for level, name in enumerate(DOMAINS)}
LEVELS |= dict.fromkeys(ENTRY_POINTS, len(DOMAINS))
OTHER_TESTS = ("api", "live_client", "project", "web", "worker")
"""The folders for tests of a program, or of the repository itself."""

_STRING_OR_COMMENT = re.compile(r"('[^']*')|--[^\n]*|/\*.*?\*/", re.DOTALL)
_PRIVILEGE_CHECK = re.compile(r"has_function_privilege\([^)]*")
_CALL = re.compile(r"(\w+\.\w+)\s*\(")

Files = dict[str, str]
"""The text of each file, by its path below `sql/`."""


def read_files() -> Files:
    return {path.relative_to(SQL).as_posix(): path.read_text() for path in SQL.rglob("*.sql")}


def domain_of(path: str) -> str:
    """Return a file's domain. The files directly in `schema` belong to `common`."""
    top, *folders, _ = path.split("/")
    return folders[0] if folders else {"schema": "common"}.get(top, top)


def functions_in(text: str) -> list[str]:
    made = all_made(text)
    return [name.replace('"', "") for kind, name in made if kind in ("function", "procedure")]


def caller_name(path: str, text: str) -> str:
    """Return the name of a schema file, or of the function that another file creates."""
    return path.rpartition("/")[2] if path.startswith("schema/") else functions_in(text)[0]


def calls_in(text: str) -> set[str]:
    """Return the names that a file calls. Strings count too, because they may be dynamic SQL."""
    code = (each.text for each in statements(text) if not each.text.startswith("comment on"))
    plain = "\n".join(_STRING_OR_COMMENT.sub(r"\1", each) for each in code)
    return set(_CALL.findall(_PRIVILEGE_CHECK.sub("", plain.replace('"', "").lower())))


def upward_calls(files: Files) -> set[tuple[str, str]]:
    """Return the caller and the called function of each call into a higher domain."""
    level = {name: LEVELS[domain_of(path)] for path in files for name in functions_in(files[path])}
    return {
        (caller_name(path, text), name)
        for path, text in files.items()
        for name in calls_in(text)
        if level.get(name, 0) > LEVELS[domain_of(path)]
    }


@pytest.fixture(scope="module")
def files() -> Files:
    return read_files()


def test_exactly_the_listed_calls_go_upward(files: Files) -> None:
    groups = tomllib.loads((SQL / "upward_calls.toml").read_text())["group"]
    assert all(group["reason"] and group["callers"] for group in groups)
    lines = [line for group in groups for line in group["callers"].items()]
    assert all(callers for _, callers in lines)
    listed = {(caller, name) for name, callers in lines for caller in callers}
    found = upward_calls(files)
    assert not found - listed, "move a function, or give the reason in sql/upward_calls.toml"
    assert not listed - found, "remove these calls from sql/upward_calls.toml"


@pytest.mark.parametrize(
    ("folder", "body", "is_upward"),
    [
        ("functions/maps/roads", "select core.ring()", True),
        ("functions/maps/roads", "select '--', CORE.\"ring\" ()", True),
        ("functions/maps/roads", "execute 'select core.ring($1)'", True),
        ("functions/maps/roads", "-- Zoe's core.ring()\nselect '' /* core.ring() */", False),
        ("functions/alarms/codes", "select core.ring()", False),
        ("functions/api", "select core.ring()", False),
        ("partitions", "select core.ring()", True),
        ("schema/maps/roads", "select core.ring()", True),
    ],
)
def test_an_upward_call_is_recognised(folder: str, body: str, is_upward: bool) -> None:
    made_up = {
        "functions/alarms/raising/ring.sql": "create function core.ring() as $$ $$;",
        f"{folder}/ask.sql": f"create function core.ask() as $$ {body} $$;\n"
        "comment on function core.ask() is 'See core.ring (above).';",
    }
    assert bool(upward_calls(made_up)) == is_upward


def test_every_sql_file_is_in_a_topic_of_a_domain(files: Files) -> None:
    assert {domain_of(path) for path in files} == LEVELS.keys()
    folders = {path.rpartition("/")[0] for path in files if not path.startswith("schema/0")}
    flat = {"partitions", "schema/partitions", *(f"functions/{name}" for name in ENTRY_POINTS)}
    assert {folder for folder in folders if folder.count("/") != 2} == flat


@pytest.mark.parametrize("folder", ["sql/schema", "tests/sql"])
def test_tables_and_sql_tests_have_the_topics_of_the_functions(folder: str) -> None:
    root = REPOSITORY / folder
    topics = {path.parent.relative_to(root).as_posix() for path in root.rglob("*.sql")}
    unknown = {topic for topic in topics if not (SQL / "functions" / topic).is_dir()}
    assert unknown <= {"partitions", "helpers", "personas"}


@pytest.mark.parametrize("suite", ["unit", "integration"])
def test_every_test_file_is_in_the_folder_of_a_domain_or_program(suite: str) -> None:
    root = REPOSITORY / "tests" / suite
    folders = {path.relative_to(root).parts[0] for path in root.rglob("test_*.py")}
    assert folders <= {*DOMAINS, *OTHER_TESTS}


def test_the_domain_of_a_test_follows_from_its_folder() -> None:
    assert group_of("tests/unit/maps/test_streets.py::test_a[crime/b]") == "maps"
    assert group_of("tests/sql/test_pgtap.py::test_pgtap[walks/arrival/doors.sql]") == "walks"
    assert group_of("tests/life_cycle/test_pairs.py::test_a") == "alarms"
    assert group_of("tests/contract/test_rpc.py::test_a[/maps/]") not in DOMAINS
    assert all((REPOSITORY / "tests" / suite).is_dir() for suite in SUITES)
