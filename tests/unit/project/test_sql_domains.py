"""The SQL keeps the order of the domains in `sql/README.md`, and the tests use the same names."""

import re
import tomllib
from collections.abc import Callable

import pytest

from common.system.paths import REPOSITORY
from ops.database.schema.sources import SQL
from ops.database.schema.statements import all_made, statements
from tests.domains import DOMAINS, SUITES, group_of

ENTRY_POINTS = ("api", "auth", "live", "tasks")
LEVELS = {name: level for level, name in enumerate(DOMAINS)}
LEVELS |= dict.fromkeys(ENTRY_POINTS, len(DOMAINS))
ROUTINES = ("function", "procedure")
OTHER_TESTS = ("api", "live_client", "project", "web", "worker")
"""The folders for tests of a program, or of the repository itself."""

_STRING_OR_COMMENT = re.compile(r"('[^']*')|--[^\n]*|/\*.*?\*/", re.DOTALL)
_PRIVILEGE_CHECK = re.compile(r"has_function_privilege\([^)]*")
_TOPIC = re.compile(r"((functions|schema)/\w+|partitions)/\w+")
_CALL = re.compile(r"(\w+\.\w+)\s*\(")
_WRITE = re.compile(
    r"\b(?:(?:insert|merge)\s+into|update|delete\s+from|truncate(?:\s+table)?)\s+"
    r"((?:(?:only\s+)?\w+\.\w+\s*,?\s*)+)"
)

Files = dict[str, str]
"""The text of each file, by its path below `sql/`."""
Uses = set[tuple[str, str]]


def read_files() -> Files:
    return {path.relative_to(SQL).as_posix(): path.read_text() for path in SQL.rglob("*.sql")}


def domain_of(path: str) -> str:
    """Return a file's domain. The files directly in `schema` belong to `common`."""
    top, *folders, _ = path.split("/")
    if top == "partitions":
        return top
    return folders[0] if folders else "common"


def names_in(text: str, *kinds: str) -> list[str]:
    return [name.replace('"', "") for kind, name in all_made(text) if kind in kinds]


def levels_of(files: Files, *kinds: str) -> dict[str, int]:
    """Return the level of the domain that creates each object of these kinds."""
    return {
        name: LEVELS[domain_of(path)] for path in files for name in names_in(files[path], *kinds)
    }


def caller_name(path: str, text: str) -> str:
    """Return the name of a schema file, or of the function that another file creates."""
    return path.rpartition("/")[2] if path.startswith("schema/") else names_in(text, *ROUTINES)[0]


def code_of(text: str) -> str:
    """Return a file's code without comments. Strings stay, because they may be dynamic SQL."""
    code = (each.text for each in statements(text) if not each.text.startswith("comment on"))
    plain = "\n".join(_STRING_OR_COMMENT.sub(r"\1", each) for each in code)
    return _PRIVILEGE_CHECK.sub("", plain.replace('"', "").lower())


def upward_calls(files: Files) -> Uses:
    """Return the caller and the called function of each call into a higher domain."""
    level = levels_of(files, *ROUTINES)
    return {
        (caller_name(path, text), name)
        for path, text in files.items()
        for name in _CALL.findall(code_of(text))
        if level.get(name, 0) > LEVELS[domain_of(path)]
    }


def upward_writes(files: Files) -> Uses:
    """Return the writer and the table or view of each write into a higher domain."""
    level = levels_of(files, "table", "view")
    return {
        ("schema" if path.startswith("schema/") else caller_name(path, text), name)
        for path, text in files.items()
        for targets in _WRITE.findall(code_of(text))
        for name in re.findall(r"\w+\.\w+", targets)
        if level.get(name, 0) > LEVELS[domain_of(path)]
    }


@pytest.fixture(scope="module")
def files() -> Files:
    return read_files()


@pytest.mark.parametrize(("key", "find"), [("callers", upward_calls), ("writers", upward_writes)])
def test_exactly_the_listed_calls_and_writes_go_upward(
    files: Files, key: str, find: Callable[[Files], Uses]
) -> None:
    groups = tomllib.loads((SQL / "upward_calls.toml").read_text())["group"]
    assert all(group["reason"] and (group.get("callers") or group["writers"]) for group in groups)
    lines = [line for group in groups for line in group.get(key, {}).items()]
    assert all(users for _, users in lines)
    listed = {(user, name) for name, users in lines for user in users}
    found = find(files)
    assert not found - listed, "move a definition, or give the reason in sql/upward_calls.toml"
    assert not listed - found, f"remove these {key} from sql/upward_calls.toml"


@pytest.mark.parametrize(
    ("folder", "body", "is_upward"),
    [
        ("functions/maps/roads", "select core.ring()", True),
        ("functions/maps/roads", "select '--', CORE.\"ring\" ()", True),
        ("functions/maps/roads", "execute 'select core.ring($1)'", True),
        ("functions/maps/roads", "-- Zoe's core.ring()\nselect '' /* core.ring() */", False),
        ("functions/alarms/codes", "select core.ring()", False),
        ("functions/api", "select core.ring()", False),
        ("partitions/periods", "select core.ring()", True),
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


@pytest.mark.parametrize(
    ("domain", "body", "is_upward"),
    [
        ("maps", "insert into core.bells (id) values (1)", True),
        ("maps", 'UPDATE ONLY core."bells" set id = 1', True),
        ("maps", "with gone as (delete\nfrom core.bells returning id) table gone", True),
        ("maps", "merge into core.bells using core.roads on true when matched then delete", True),
        ("maps", "truncate table core.roads, core.bells", True),
        ("maps", "execute 'delete from core.loud_bells'", True),
        ("maps", "select from core.bells for update /* update core.bells */", False),
        ("maps", "delete from core.roads using core.bells", False),
        ("alarms", "delete from core.bells", False),
        ("privacy", "delete from core.bells", False),
    ],
)
def test_an_upward_write_is_recognised(domain: str, body: str, is_upward: bool) -> None:
    made_up = {
        "schema/alarms/alerts/100_bells.sql": "create table if not exists core.bells (id int);\n"
        "create or replace view core.loud_bells as table core.bells;",
        f"functions/{domain}/topic/ask.sql": f"create function core.ask() as $$ {body} $$;",
    }
    assert bool(upward_writes(made_up)) == is_upward


def test_every_sql_file_is_in_a_topic_of_a_domain(files: Files) -> None:
    assert {domain_of(path) for path in files} == LEVELS.keys()
    folders = {path.rpartition("/")[0] for path in files if not path.startswith("schema/0")}
    topics = {folder for folder in folders if _TOPIC.fullmatch(folder)}
    assert folders - topics == {"schema/partitions", *(f"functions/{n}" for n in ENTRY_POINTS)}


@pytest.mark.parametrize("folder", ["sql/schema", "tests/sql"])
def test_tables_and_sql_tests_have_the_topics_of_the_functions(folder: str) -> None:
    root = REPOSITORY / folder
    topics = {path.parent.relative_to(root).as_posix() for path in root.rglob("*.sql")}
    known = {t for t in topics if (SQL / "functions" / t).is_dir() or (SQL / t).is_dir()}
    assert topics - known <= {"helpers", "personas"}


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
