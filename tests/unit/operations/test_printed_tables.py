"""Tables lose no text, and are no wider than necessary in a pipe."""

import sys

from common.system.paths import REPOSITORY
from ops.plan import shown
from ops.shared import console

URL = "https://walks.example/" + "x" * 150


def test_a_piped_row_is_one_whole_line_without_trailing_spaces(capsys):
    console.show([{"name": "the gateway", "address": URL}, {"name": "api", "address": "-"}], False)
    lines = capsys.readouterr().out.splitlines()
    assert f"the gateway  {URL}" in [line.lstrip() for line in lines]
    assert lines == [line.rstrip() for line in lines]


def test_long_headings_wrap_in_a_pipe(capsys):
    console.show([{f"reads cancelled {n}": n for n in range(10)}], False)
    assert max(map(len, capsys.readouterr().out.splitlines())) <= 120


def test_the_planner_wraps_sentences_but_not_names(capsys):
    row = {"quantity": "x" * 80, "meaning": "word " * 50}
    shown.show([row], "Title", shown.Format.table, ["note " * 50])
    printed = capsys.readouterr().out
    assert max(map(len, printed.splitlines())) <= 120
    assert (row["quantity"] in printed, printed.count("word")) == (True, 50)


def test_a_narrow_terminal_loses_no_text(capsys, monkeypatch):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    monkeypatch.setenv("COLUMNS", "40")
    console.show([{"address": URL}], False)
    assert URL in "".join(capsys.readouterr().out.split())


def test_every_command_prints_its_tables_in_this_way():
    for path in (REPOSITORY / "ops").rglob("*.py"):
        source = path.read_text()
        assert "rich.table" not in source or "print_table(" in source, path
