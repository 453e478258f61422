"""The nightly backup reads every file, and survives a wrong clock and any size of WAL file."""

import json
import shutil
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from ops.database.backups import command as backup
from ops.database.backups import future, recovery
from ops.database.backups.pgbackrest import Repository
from ops.servers import postgres
from tests.support.archived import Archived, archiving_primary
from tests.support.command import saferoute_here

pytestmark = pytest.mark.skipif(
    not Path("/usr/bin/pgbackrest").exists(), reason="pgbackrest is not installed"
)


@pytest.fixture(scope="module")
def archived(cluster_directory: Path) -> Iterator[Archived]:
    for found in archiving_primary(cluster_directory / "verified"):
        backup.make(found.repository)
        yield found


@pytest.fixture
def run(archived: Archived):
    config = str(archived.repository.config)
    return partial(saferoute_here, "backup", SAFEROUTE_BACKUP_CONFIG=config)


def labels(archived: Archived) -> list[str]:
    return [each.label for each in archived.repository.backups()]


@pytest.mark.parametrize("files", ["backup/*/*F/bundle/*", "archive/*/*/*/*.zst"])
def test_the_night_finds_a_rotten_byte_and_a_full_backup_follows(archived, run, files) -> None:
    rotten = sorted(archived.repository.folder.glob(files))[-1]
    data = bytearray(rotten.read_bytes())
    data[len(data) // 2] ^= 0xFF
    rotten.write_bytes(data)
    assert "has found damage" in run().stderr
    health = run("health")
    assert (health.returncode, "damage" in health.stdout) == (1, True)
    assert ", full: " in run("--due").stdout
    assert (run("health").returncode, run("--due").stdout) == (0, "")


def test_an_overdue_verification_is_red_until_it_is_made_up_for(archived, run) -> None:
    newest = archived.repository.backups()[-1]
    note = json.loads(newest.annotations.get("verification", '{"old": [], "new": []}'))
    text = json.dumps(note | {"at": str(datetime.now(UTC) - timedelta(days=3))})
    archived.repository.run(
        "annotate", f"--set={newest.label}", f"--annotation=verification={text}"
    )
    health = run("health")
    assert (health.returncode, "is overdue" in health.stdout) == (1, True)
    run("--due")
    assert run("health").returncode == 0


def test_a_leap_expires_no_backup_and_its_own_makes_way_afterwards(archived, run) -> None:
    (faketime,) = Path("/usr/lib").glob("*/faketime/libfaketime.so.1")
    clock = {"LD_PRELOAD": str(faketime), "FAKETIME": "+45d", "NO_FAKE_STAT": "1"}
    clock["DONT_FAKE_MONOTONIC"] = "1"
    server, repository = archived.server, archived.repository
    backup.make(archived.repository, full=True)
    before = labels(archived)
    archived.execute("update core.clock set read_at = now()")
    server.stop()
    postgres.run("pg_ctl", "-D", server.data, "-l", server.log, "-w", "start", env=clock)
    backup.make(Repository(repository.config, {**repository.variables, **clock}), full=True)
    server.stop()
    server.start()
    assert labels(archived)[:-1] == before

    health = run("health")
    assert (health.returncode, "dated in the future" in health.stdout) == (1, True)
    ahead, said = labels(archived)[-1], run("--due").stdout
    assert (", full: " in said, f"{ahead} was dated in the future" in said) == (True, True)
    assert labels(archived)[:-1] == before
    assert (run("health").returncode, run("--full").returncode) == (0, 0)


def test_a_clock_that_is_behind_costs_no_backup(archived, run, monkeypatch, tmp_path) -> None:
    before = labels(archived)
    with monkeypatch.context() as patch:
        patch.setattr(future, "SKEW", timedelta(days=-400))
        refused, health = run("--full"), run("health")
        assert (refused.returncode, "clock is probably behind" in refused.stderr) == (2, True)
        assert (health.returncode, "clock is probably behind" in health.stdout) == (1, True)
        assert "overdue" not in health.stdout
        assert "Run `saferoute backup`" not in health.stdout
    assert labels(archived) == before

    for entry in archived.repository.folder.iterdir():
        shutil.move(entry, tmp_path)
    assert (run().returncode, run("health").returncode) == (0, 0)


def test_wal_files_of_another_size_leave_no_gap_where_their_names_wrap(archived, run) -> None:
    config = archived.repository.config
    config.write_text(config.read_text().replace("queue-max=40MiB", "queue-max=4096MiB"))
    archived.execute("alter system set min_wal_size = '128MB'")
    archived.server.stop()
    first = "00000001000000000000003C"
    postgres.run("pg_resetwal", "--wal-segsize=64", "-l", first, archived.server.data)
    archived.server.start()
    backup.make(archived.repository, full=True)
    while not any(each.name[8:16] == "00000001" for each in archived.repository.segments()):
        recovery.archive_everything(archived.conninfo)
    health = run("health")
    assert health.returncode == 0, health.stdout
    way = recovery.find_way(archived.repository, None)
    assert (way.gap, way.segments[-1][8:16]) == (None, "00000001")
