"""`stack up --from-backup` on a server that already has data."""

from unittest.mock import MagicMock

from ops.deployment import stack_command


def test_it_says_that_nothing_was_restored(monkeypatch, tmp_path) -> None:
    fakes = MagicMock()
    fakes.service.is_meant.return_value = False
    fakes.unfinished.note.return_value = tmp_path / "absent"
    for name in (
        *("choices", "service", "unfinished", "recovery", "browser_libraries", "stack_summary"),
        *("_select_platform", "_add_debian_packages", "_start", "_progress"),
    ):
        monkeypatch.setattr(stack_command, name, getattr(fakes, name))
    stack_command.up(from_backup=tmp_path / "old.env")
    assert "Nothing was restored" in fakes._progress.print.call_args.args[0]
    fakes.recovery.restore.assert_not_called()
