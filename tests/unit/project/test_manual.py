"""Check the manual's form, and that the pages, commands, settings and objects it names exist."""

import re
from collections.abc import Iterator
from functools import cache
from typing import Any

from typer.main import get_command

from common.settings import Settings
from common.system.paths import REPOSITORY
from ops.command import app
from tests.support.tutorials import blocks

DOCS = REPOSITORY / "docs"
FOLDERS_WITH_README = ("bench", "deploy", "migrations", "requirements", "sql", "tests")
PAGES = [
    *sorted(REPOSITORY.glob("*.md")),
    *(REPOSITORY / name / "README.md" for name in FOLDERS_WITH_README),
    REPOSITORY / "sql/partitions/README.md",
    *sorted(REPOSITORY.glob("bench/*/README.md")),
    *sorted(DOCS.rglob("*.md")),
]
MANUAL = [page for page in PAGES if "bench" not in page.parts]
OTHER_SETTINGS = {
    "SAFEROUTE_TLS_PROXIES",
    "SAFEROUTE_ENV_FILE",
    "SAFEROUTE_SERVERS",
    "SAFEROUTE_SHARED",
}
"""Environment variables that `ops` or the tests read directly, not through `common.settings`."""

LINK = re.compile(r"\[[^\]]*\]\(([^)\s]+)\)")
FENCED = re.compile(r"^( *)```.*?^\1```", re.S | re.M)
CODE = re.compile(r"^( *)```[^\n]*\n(.*?)^\1```|`([^`\n]+)`", re.S | re.M)
CALL = re.compile(r"(?:^|[;&|$#] *|sudo (?:-E )?|\.venv/bin/)saferoute((?: +[^\s|&;`#()<]+)+)")


def in_code(text: str) -> Iterator[str]:
    """Yield the lines of all code blocks and inline code spans."""
    for match in CODE.finditer(text):
        yield from (match[3] or match[2]).splitlines()


def test_every_column_of_a_table_has_a_heading() -> None:
    heading_row = re.compile(r"^ *\|(.*)\|\n *\|[-:| ]+\|$", re.M)
    found = [
        f"{page.relative_to(REPOSITORY)}: |{row}|"
        for page in PAGES
        for row in heading_row.findall(FENCED.sub("", page.read_text()))
        if not all(cell.strip() for cell in row.split("|"))
    ]
    assert not found, "give these columns a heading"


def test_every_row_of_a_table_has_all_its_cells() -> None:
    for page in PAGES:
        for table in re.findall(r"(?:^ *\|.*\n)+", FENCED.sub("", page.read_text()), re.M):
            widths = {row.replace(r"\|", "").count("|") for row in table.splitlines()}
            assert len(widths) == 1, f"{page}: {table}"


def test_the_index_has_every_page() -> None:
    index = DOCS / "contents.md"
    linked = {(DOCS / path.partition("#")[0]).resolve() for path in LINK.findall(index.read_text())}
    missing = set(DOCS.rglob("*.md")) - linked - {index, DOCS / "README.md"}
    assert not missing, "add a line to docs/contents.md"


def test_pages_that_the_code_names_exist() -> None:
    folders = (
        "api",
        "bench",
        "common",
        "deploy",
        "ops",
        "clients/python",
        "sql",
        "web",
        "worker",
    )
    named = re.compile(r"\bdocs/[\w/-]+\.md\b|'(?:how-to|reference|explanations)/[a-z-]+'")
    missing = {
        f"{file.relative_to(REPOSITORY)}: {page}"
        for folder in folders
        for file in (REPOSITORY / folder).rglob("*")
        if file.suffix not in (".pyc", ".gz")
        and file.is_file()
        and "node_modules" not in file.parts
        for page in named.findall(file.read_text(errors="ignore"))
        if not (REPOSITORY / page).exists() and not (DOCS / f"{page.strip(chr(39))}.md").exists()
    }
    assert not missing, "these files name a page that does not exist: edit them"


def options(command: Any) -> set[str]:
    """Return every spelling of the command's options."""
    return {name for each in command.params for name in (*each.opts, *each.secondary_opts)}


def unknown_word(words: list[str]) -> str | None:
    """Return the first unknown subcommand or option in a `saferoute` command line, or None."""
    command, known = get_command(app), {"--help"}
    while words:
        known |= options(command)
        below = getattr(command, "commands", {})
        if words[0].isupper() or command.name in ("tool", "psql"):  # These pass options through.
            return None
        if words[0].startswith("-"):
            name = words.pop(0).partition("=")[0]
            if name == "--on":
                words[:1] = []
            elif name.startswith("--") and name not in known:
                return name
            elif not below:
                continue
        elif words[0] in below:
            command = below[words.pop(0)]
        elif below and not getattr(command, "invoke_without_command", False):
            return words[0]
        else:
            words.pop(0)
    return None


def test_commands_in_the_manual_exist() -> None:
    found = {
        f"{page.name}: saferoute{call}: {problem}"
        for page in MANUAL
        for line in in_code(page.read_text())
        for call in CALL.findall(re.sub(r"[\[\]]", "", line.strip()))
        if (problem := unknown_word(call.split()))
    }
    assert not found, "these pages name a command or option that does not exist: edit them"


def test_settings_in_the_manual_exist() -> None:
    known = {f"SAFEROUTE_{name.upper()}" for name in Settings.model_fields} | OTHER_SETTINGS
    named = re.compile(r"\bSAFEROUTE_[A-Z0-9_]+\b")
    found = {
        f"{page.name}: {name}"
        for page in MANUAL
        for name in named.findall(page.read_text())
        if name not in known and not name.startswith("SAFEROUTE_TEST")
    }
    assert not found, "these pages name a setting that does not exist: edit them"


def test_settings_in_the_manual_can_be_read_by_a_shell() -> None:
    """The manual loads saferoute.env with `.`, where an unquoted space ends the value."""
    unquoted = re.compile(r"^SAFEROUTE_\w+=[^'\"\s]+ +(?!#|SAFEROUTE_|make |saferoute )\S")
    lines = [line for page in MANUAL for line in in_code(page.read_text())]
    assert not [line for line in lines if unquoted.match(line)]


def test_make_targets_in_the_manual_exist() -> None:
    known = set(re.findall(r"^([a-z-]+):", (REPOSITORY / "Makefile").read_text(), re.M))
    found = {
        f"{page.name}: make {target}"
        for page in MANUAL
        for line in in_code(page.read_text())
        for target in re.findall(r"(?:^|[;&$] *|sudo )make ([a-z][a-z-]*)", line)
        if target not in known
    }
    assert not found, "these pages name a target that the Makefile lacks: edit them"


@cache
def sources(folder: str, ending: str) -> str:
    """Return the concatenated text of the folder's files that match the pattern."""
    return "\n".join(file.read_text() for file in sorted((REPOSITORY / folder).rglob(ending)))


def test_errors_in_the_manual_exist() -> None:
    known = set(re.findall(r"'(SR\d{3})'", sources("sql", "*.sql")))
    found = {name for page in MANUAL for name in re.findall(r"\bSR\d{3}\b", page.read_text())}
    assert found <= known, "edit the manual, or add the code to sql/schema/030_errors.sql"


def test_database_objects_in_the_manual_exist() -> None:
    named = re.compile(r"(?<![\w/.])(?:core|ops|analytics|tasks)\.[a-z_]{4,}\b(?![/.])")
    known = sources("sql", "*.sql") + "".join(blocks("add-an-endpoint", "sh"))
    readers_own = ("core.journey_points_from_tape", "core.campus_accuracy")
    found = {
        f"{page.name}: {name}"
        for page in MANUAL
        for line in in_code(page.read_text())
        if "python -m" not in line
        for name in named.findall(line)
        if name not in known and name not in readers_own
    }
    missing = {name for name in found if "_p2" not in name}  # Partitions are named by their day.
    assert not missing, "these pages name an object that sql/ lacks: edit them"


def test_the_figures_in_the_readme_appear_on_the_performance_page() -> None:
    figures = (REPOSITORY / "README.md").read_text().partition("## Figures")[2].partition("##")[0]
    named = re.findall(r"\d[\d.,]* (?:ms|s|×)", figures)
    measured = (DOCS / "performance.md").read_text()
    assert named
    assert not [figure for figure in named if figure not in measured], "run `make generate`"


def test_alerting_rules_on_the_metrics_page_use_only_metrics_that_it_lists() -> None:
    page = (DOCS / "reference" / "metrics.md").read_text()
    names = re.findall(r"^(?:\||-) (`saferoute_\w+[{`].*?)(?: \||: )", page, re.M)
    listed = set(re.findall(r"`(saferoute_\w+)[{`]", " ".join(names)))
    used = set(re.findall(r"\b(saferoute_[a-z]+_[a-z_]+)\b", page))
    ends = re.compile(r"_(bucket|count|sum)$")
    assert {ends.sub("", name) for name in used} <= listed, "edit docs/reference/metrics.md"
