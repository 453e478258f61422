"""`make migration` writes the SQL for simple table changes, and lists the other changes as still to
do.
"""

import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from ops.database.schema import draft, sources
from ops.database.schema.migrations import known
from ops.shared.errors import OperatorError

PAINT = """\
-- What is painted with.
create table if not exists core.paint (
    colour text primary key,
    litres float8 not null check (litres > 0),
    unique (colour, litres)
);
comment on table core.paint is 'Paint.';
create index if not exists paint_litres on core.paint (litres);
"""
MIX = "create or replace function core.mix() returns text language sql as 'select 1';\n"


@dataclass
class Sources:
    """A temporary git repository with its own sql/ and migrations/."""

    folder: Path

    def write(self, path: str, text: str) -> None:
        file = self.folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def commit(self) -> None:
        who = {"GIT_AUTHOR_NAME": "a", "GIT_AUTHOR_EMAIL": "a@b", "GIT_CONFIG_GLOBAL": os.devnull}
        who |= {"GIT_COMMITTER_NAME": "a", "GIT_COMMITTER_EMAIL": "a@b", "PATH": os.environ["PATH"]}
        for words in (["add", "--all"], ["commit", "--quiet", "--message", "x"]):
            subprocess.run(["git", "-C", self.folder, *words], check=True, env=who)

    def draft(self, title: str, anew: bool = False) -> draft.Draft:
        return draft.write(title, anew, self.folder)

    def text(self, title: str, anew: bool = False) -> str:
        return self.draft(title, anew).path.read_text()


@pytest.fixture
def clone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Sources:
    """A repository in which a table, a function and a migration are committed."""
    monkeypatch.setattr(sources, "SQL", tmp_path / "sql")
    clone = Sources(tmp_path)
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    clone.write("sql/schema/100_paint.sql", PAINT)
    clone.write("sql/functions/paint/mix.sql", MIX)
    clone.write("migrations/0007_first.sql", "-- migration: pre\nselect 1;\n")
    clone.commit()
    return clone


def test_the_draft_covers_a_changed_table_but_not_new_tables_or_changed_functions(
    clone: Sources,
) -> None:
    changed = PAINT.replace(
        "(litres > 0),\n", "(litres > 0),\n    is_matt boolean default (1, 2) is null,\n"
    )
    clone.write("sql/schema/100_paint.sql", changed.replace("'Paint.'", "'All of it.'"))
    clone.write("sql/schema/110_brush.sql", "create table if not exists core.brush (width int);\n")
    clone.write("sql/functions/paint/mix.sql", MIX.replace("1", "2"))
    written = clone.draft("matt_paint")
    assert written.path.name == "0008_matt_paint.sql"
    assert written.to_do == []
    assert written.path.read_text().splitlines() == [
        "-- migration: pre",
        "-- Matt paint.",
        "alter table core.paint add column if not exists is_matt boolean default (1, 2) is null;",
    ]
    assert [each.name for each in known(clone.folder / "migrations")][1:] == ["0008_matt_paint"]


@pytest.mark.parametrize(
    ("before", "after", "shown"),
    [
        ("float8 not null", "numeric", "-     litres float8 not null check (litres > 0),"),
        ("    litres float8 not null check (litres > 0),\n", "", "-     litres float8"),
        ("unique (colour, litres)", "unique (litres)", "+     unique (litres)"),
        ("(litres);", "(colour, litres);", "+ create index if not exists paint_litres"),
        (
            "create index if not exists paint_litres on core.paint (litres);\n",
            "",
            "no longer makes",
        ),
    ],
)
def test_a_change_that_cannot_be_drafted_is_listed_as_a_comment(
    clone: Sources, before: str, after: str, shown: str
) -> None:
    assert before in PAINT
    clone.write("sql/schema/100_paint.sql", PAINT.replace(before, after))
    written = clone.draft("paint")
    lines = [line for line in written.path.read_text().splitlines() if line.startswith("--|")]
    assert any(shown in line for line in lines), lines
    assert len(written.to_do) == 1


def test_a_moved_table_is_not_reported_as_removed(clone: Sources) -> None:
    (clone.folder / "sql/schema/100_paint.sql").unlink()
    clone.write("sql/schema/paint/200_tins.sql", PAINT)
    assert "--|" not in clone.text("paint")


def test_redrafting_keeps_manual_edits(clone: Sources) -> None:
    clone.write("sql/schema/100_paint.sql", PAINT.replace("float8", "numeric"))
    path = clone.draft("numbers").path
    by_hand = "alter table core.paint alter column litres type numeric;\n"
    path.write_text(path.read_text().replace("pre", "post") + by_hand)
    with pytest.raises(OperatorError, match="ANEW=1"):
        clone.draft("numbers")
    clone.commit()

    changed = PAINT.replace("float8", "numeric").replace("text primary", "text not null primary")
    clone.write(
        "sql/schema/100_paint.sql",
        changed.replace("check (litres > 0),", "check (litres > 0),\n    tin int,"),
    )
    text = clone.text("numbers", anew=True)
    assert text.startswith("-- migration: post\n")
    assert by_hand in text
    assert "add column if not exists tin int;" in text
    assert clone.text("numbers", anew=True) == text
    clone.draft("next")
    with pytest.raises(OperatorError, match="the newest migration is not numbers"):
        clone.draft("numbers", anew=True)


def test_a_draft_without_changes_is_reported_as_empty(clone: Sources) -> None:
    clone.write("sql/functions/paint/mix.sql", MIX.replace("1", "2"))
    assert "no table of sql/ has changed" in clone.draft("data").to_do[0]
    with pytest.raises(OperatorError, match="is not a valid migration name"):
        clone.draft("Add-Data")


def test_a_missing_git_history_is_reported(clone: Sources) -> None:
    (clone.folder / ".git").rename(clone.folder / "git")
    with pytest.raises(OperatorError, match="run this in a full clone"):
        clone.draft("paint")
