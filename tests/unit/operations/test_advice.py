"""Every `saferoute` command that `check` advises exists, and has the arguments that it needs."""

import ast
import re
from collections.abc import Iterator

from typer.main import get_command

from common.system.paths import REPOSITORY
from ops.command import app

SOURCES = (
    *("ops/deployment/checklist/*.py", "ops/deployment/install/checks.py"),
    *("ops/database/backups/health.py", "ops/database/backups/passphrase.py"),
    *("sql/*/operations/monitoring/*.sql", "sql/*/operations/database/*.sql"),
    *("sql/functions/operations/health/*.sql", "sql/functions/operations/programs/*.sql"),
    *("sql/partitions/health/*_findings.sql", "sql/schema/partitions/*health.sql"),
)


def advised() -> Iterator[str]:
    for path in (path for pattern in SOURCES for path in REPOSITORY.glob(pattern)):
        text = path.read_text()
        if path.suffix == ".py":
            text = ast.unparse(ast.parse(text))  # This joins strings that span lines.
        for quoted, plain in re.findall(
            r"`saferoute ([^`]+)`|(?:Run |\()saferoute ([a-z ]+)", text
        ):
            yield quoted or plain


def is_complete(line: str) -> bool:
    command, words = get_command(app), line.split()
    while words and words[0] in getattr(command, "commands", {}):
        command = command.commands[words.pop(0)]
    context = command.context_class(command, **command.context_settings)
    try:
        given, rest, _ = command.make_parser(context).parse_args(words)
    except Exception:
        return False
    return not rest and all(given.get(each.name) for each in command.params if each.required)


def test_advised_commands_are_complete() -> None:
    lines = set(advised())
    assert "partitions maintain" in lines
    assert {line for line in lines if not is_complete(line)} == set()
