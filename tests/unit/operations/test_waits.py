"""No wait of a command is both silent and endless."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from ops.database.backups import recovery
from ops.servers.postgres import Server
from ops.shared import progress
from ops.shared.errors import OperatorError
from tests.support.waiting import wait_for


@pytest.mark.parametrize(
    ("log", "runs", "reason"),
    [
        ("[7] LOG:  restored log file", True, "no progress .* after 1 WAL files"),
        ("", False, "was stopped"),
        ("[7] FATAL:  invalid checkpoint record", False, "invalid checkpoint record"),
    ],
)
def test_a_replay_that_cannot_finish_ends_with_the_reason(tmp_path, monkeypatch, log, runs, reason):
    monkeypatch.setattr(recovery, "_STALLED_S", 0.1)
    with pytest.raises(OperatorError, match=reason):
        recovery.wait_until_recovered(Server(tmp_path, 0), None, lambda: log, lambda: runs)


def test_a_long_step_reports_without_a_terminal(monkeypatch, capsys):
    monkeypatch.setattr(progress, "_REPORT_S", 0.01)
    with progress.step("Replaying"):
        wait_for(lambda: "Replaying: still running" in capsys.readouterr().err, "a report")


@pytest.mark.parametrize(
    ("stop", "warns"), [("02-18 11:00:00.5+01", True), ("01-04 10:05:02+00", False)]
)
def test_a_replay_that_stops_at_a_much_later_commit_warns(capsys, stop, warns):
    log = (
        f"[7] LOG:  recovery stopping before commit of transaction 912, time 2027-{stop}\n"
        "[7] LOG:  last completed transaction was at log time 2027-01-04 09:59:58.25+00\n"
    )
    way = recovery.Way(datetime(2027, 1, 4, 10, 5, tzinfo=UTC), None, 1, None)
    recovery.wait_until_recovered(
        SimpleNamespace(has_recovered=True), way, lambda: log, lambda: True
    )
    assert ("reach only 2027-01-04 09:59:58" in capsys.readouterr().err) == warns
