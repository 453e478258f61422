"""`make migration`: draft the next migration from the changed tables in `sql/`.

`saferoute migrate` reruns the changed files in `sql/`. That creates new objects and replaces
functions, views, policies and triggers, but never alters an existing table. The draft therefore has
an ALTER TABLE for each new column. Any other change to a table appears in the draft as a comment,
which the developer must replace with SQL.
"""

import difflib
import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from common.system.paths import REPOSITORY
from ops.database.schema import migrations, sources
from ops.database.schema.statements import is_column, made, parts, statements
from ops.shared.errors import OperatorError

_DIFF_PREFIX = "--| "


@dataclass
class Draft:
    """A drafted migration, and the changes that its author must still write."""

    path: Path
    to_do: list[str] = field(default_factory=list)


def write(title: str, anew: bool = False, root: Path = REPOSITORY) -> Draft:
    """Write a draft of the next migration.

    If `anew` is true, update the newest migration instead, and keep the lines written by hand.
    """
    if not re.fullmatch(r"[a-z0-9]+(_[a-z0-9]+)*", title):
        raise OperatorError(
            f"{title} is not a valid migration name: use lower case, digits and _, as in "
            "add_a_thing"
        )
    known = migrations.known(root / "migrations")
    newest = known[-1] if known else None
    if anew and (newest is None or newest.title != title):
        raise OperatorError(
            f"the newest migration is not {title}, and only the newest can be regenerated: leave "
            "out ANEW=1"
        )
    if not anew and newest is not None and newest.title == title:
        raise OperatorError(
            f"migrations/{newest.name}.sql already exists: add ANEW=1 to regenerate it"
        )
    number = (newest.number if newest else 0) + (0 if anew else 1)
    draft = Draft(root / "migrations" / f"{number:04}_{title}.sql")
    found = list(_changes(root, draft))
    begin = f"-- migration: pre\n-- {title.replace('_', ' ').capitalize()}.\n"
    if anew:
        assert newest is not None
        begin, found = _merge_with_manual_edits(newest.text, found)
    draft.path.write_text(begin + "".join(f"{line}\n" for line in found))
    if not found and not anew:
        draft.to_do.append("everything: no table of sql/ has changed since the last migration")
    return draft


def _merge_with_manual_edits(text: str, found: list[str]) -> tuple[str, list[str]]:
    """Prepare an existing migration for redrafting, keeping what was written by hand.

    Return its `text` without the generated diff comments, and the newly drafted lines (`found`)
    that the text does not contain yet.
    """
    lines = [line for line in text.splitlines() if not line.startswith(_DIFF_PREFIX.strip())]
    return "\n".join(lines).rstrip() + "\n", [line for line in found if line not in lines]


def _changes(root: Path, draft: Draft) -> Iterator[str]:
    """Yield the draft's lines for each file of `sql/schema` that defines tables and has changed
    since the last migration.
    """
    since = _last_migration(root, draft.path)
    changed = _git(root, "diff", "--name-only", "--no-renames", since, "--", "sql/schema").split()
    # Look for each object in all files, because it or its file may have been moved.
    now = _created_objects("".join(each.text for each in sources.files() if each.has_tables))
    for path in sorted(changed):
        if not sources.Source(root / path).has_tables:
            continue
        before = _git(root, "show", f"{since}:{path}", fails=False)
        yield from _compared(draft, path, before, now)


def _compared(
    draft: Draft, path: str, before: str, new: dict[tuple[str, str], str]
) -> Iterator[str]:
    """Yield draft lines for the objects that changed or were removed in one file."""
    for key, text in _created_objects(before).items():
        if key not in new:
            kind, name = key
            draft.to_do.append(f"what becomes of the {kind} {name}, which {path} no longer makes")
            yield f"{_DIFF_PREFIX}{path} no longer makes the {kind} {name}"
        elif " ".join(text.split()) != " ".join(new[key].split()):
            yield from _altered(draft, key, text, new[key])


def _altered(draft: Draft, key: tuple[str, str], before: str, now: str) -> Iterator[str]:
    kind, name = key
    old, new = (parts(text) if kind == "table" else {} for text in (before, now))
    columns = [part for each, part in new.items() if each not in old and is_column(each)]
    if columns:
        added = ",\n".join(f"add column if not exists {column}" for column in columns)
        yield f"alter table {name}\n{added};" if columns[1:] else f"alter table {name} {added};"
    if (
        kind == "table"
        and old == {each: new.get(each) for each in old}
        and len(new) == len(old) + len(columns)
    ):
        return
    draft.to_do.append(f"what has changed in the {kind} {name}")
    lines = difflib.unified_diff(before.splitlines(), now.splitlines(), lineterm="", n=0)
    shown = [f"{line[0]} {line[1:]}" for line in list(lines)[2:] if not line.startswith("@@")]
    yield from (f"{_DIFF_PREFIX}{line}" for line in (f"  {now.splitlines()[0]}", *shown))


def _created_objects(text: str) -> dict[tuple[str, str], str]:
    found = ((made(statement.text), statement.text) for statement in statements(text))
    return {key: statement for key, statement in found if key}


def _last_migration(root: Path, written: Path) -> str:
    """Return the last commit that changed a migration other than the one being written."""
    others = ("migrations", f":(exclude)migrations/{written.name}")
    found = _git(root, "log", "-1", "--format=%H", "--", *others).strip()
    return found or _git(root, "rev-list", "--max-parents=0", "HEAD").split()[-1]


def _git(root: Path, *arguments: str, fails: bool = True) -> str:
    command = ["git", "-C", str(root), *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode and fails:
        raise OperatorError(
            "cannot draft a migration without the git history: run this in a full clone"
        )
    return "" if done.returncode else done.stdout
