"""Calls to supervisord, which the checklist makes from several threads at once."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ops.servers.supervision import Supervisor, configuration


def test_concurrent_calls_succeed_and_keep_the_working_directory(tmp_path: Path) -> None:
    folder = tmp_path / ("long" * 30)  # This exceeds the length limit of a socket's path.
    folder.symlink_to(tmp_path)
    supervisor, here = Supervisor(folder), Path.cwd()
    assert not supervisor.runs
    supervisor.start(configuration(folder, []), {})
    try:
        with ThreadPoolExecutor(8) as pool:
            found = set(pool.map(lambda _: (supervisor.runs, Path.cwd()), range(40)))
    finally:
        supervisor.stop()
    assert found == {(True, here)}
