"""Long work shows its progress in a log too."""

import time

from ops.shared import progress


def test_a_pipe_gets_the_progress_of_long_work(capsys, monkeypatch):
    monkeypatch.setattr(progress, "_REPORT_S", 0.01)
    printed, deadline = "", time.monotonic() + 10
    with progress.bar("Rating streets", 4) as advance:
        advance(1)
        while "Rating streets: 25 %" not in printed:
            assert time.monotonic() < deadline, printed
            time.sleep(0.01)
            printed += capsys.readouterr().err
