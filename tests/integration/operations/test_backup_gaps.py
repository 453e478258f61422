"""A gap in the WAL archive or a failed backup is reported, and a new backup ends it."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from pathlib import Path

import psycopg
import pytest

from common.settings import settings
from ops.database.backups import beside, recovery
from ops.database.backups import command as backup
from ops.shared.errors import OperatorError
from tests.support.archived import Archived, archiving_primary
from tests.support.command import saferoute, saferoute_here
from tests.support.ports import free_port
from tests.support.waiting import wait_for
from worker.jobs import maintenance

pytestmark = pytest.mark.skipif(
    not Path("/usr/bin/pgbackrest").exists(), reason="pgbackrest is not installed"
)


@pytest.fixture(scope="module")
def archived(cluster_directory: Path) -> Iterator[Archived]:
    yield from archiving_primary(cluster_directory / "gaps")


@pytest.fixture
def run(archived: Archived, monkeypatch: pytest.MonkeyPatch):
    """Begin with a new backup, and return a function that runs `saferoute`."""
    monkeypatch.setattr(beside, "_PORTS", [free_port()])
    backup.make(archived.repository)
    yield partial(saferoute_here, SAFEROUTE_BACKUP_CONFIG=str(archived.repository.config))
    if copy := beside.find(archived.server.data.parent):
        copy.remove()


def promote(archived: Archived) -> None:
    archived.server.stop()
    archived.server.become_standby()
    archived.server.start()
    with psycopg.connect(archived.conninfo, target_session_attrs="any") as db:
        db.execute("select pg_promote()")
    archived.execute("checkpoint")


def write(archived: Archived, table: str) -> str:
    """Create a table, archive it, and return the name of its segment."""
    with psycopg.connect(archived.conninfo, autocommit=True) as db:
        db.execute(f"create table core.{table} ()")
        ((segment,),) = db.execute("select pg_walfile_name(pg_current_wal_lsn())")
    recovery.archive_everything(archived.conninfo)
    return segment


def lose(archived: Archived, name: str) -> None:
    (file,) = archived.repository.folder.glob(f"archive/**/{name}*")
    file.unlink()


def restored(archived: Archived, run, *tables: str) -> tuple[list[str], str]:
    """Restore `latest`, and return which of the tables it has, and its error output."""
    done = run("restore", "--to", "latest", "--beside")
    assert done.returncode == 0, done.stderr
    where = beside.find(archived.server.data.parent).address
    with psycopg.connect(archived.conninfo, **where) as copy:
        found = {name for (name,) in copy.execute("select tablename from pg_tables")}
    return [name for name in tables if name in found], done.stderr


def seen_by_a_cluster(archived: Archived) -> tuple[str, str]:
    """Return the verdict for a host that cannot read the repository."""
    with psycopg.connect(archived.conninfo) as db:
        return db.execute("select state, says from ops.backups").fetchone()


def test_a_gap_before_a_promotion_is_named_everywhere(archived: Archived, run) -> None:
    write(archived, "kept")
    segment = write(archived, "in_the_gap")
    promote(archived)
    write(archived, "after_the_gap")
    assert run("backup", "health").returncode == 0
    lose(archived, segment)

    health, verify = run("backup", "health"), run("backup", "verify")
    assert (health.returncode, segment in health.stdout) == (1, True)
    assert (verify.returncode, segment in verify.stderr) == (1, True)
    assert ", except after " in run("backup", "list").stdout
    refused = run("restore", "--beside", "--to", archived.moment())
    assert (refused.returncode, "gets no further than" in refused.stderr) == (2, True)
    tables, said = restored(archived, run, "kept", "in_the_gap", "after_the_gap")
    assert (tables, "gets no further than" in said) == (["kept"], True)

    assert "Backup " in run("backup", "--due").stdout
    assert run("backup", "--due").stdout == ""
    assert [run("backup", word).returncode for word in ("health", "verify")] == [0, 0]
    assert ", except between " in run("backup", "list").stdout
    assert seen_by_a_cluster(archived)[0] == "green"


def damage(archived: Archived, pattern: str, share: float = 0.5) -> bytes:
    """Cut off a file of the repository, and return what it held."""
    file = max(archived.repository.folder.glob(pattern), key=lambda each: each.stat().st_size)
    whole = file.read_bytes()
    file.write_bytes(whole[: int(len(whole) * share)])
    return whole


def test_a_rehearsal_fails_at_a_damaged_wal_file(archived: Archived, run, tmp_path) -> None:
    lines = [
        f"{name}={value}" for name, value in os.environ.items() if name.startswith("SAFEROUTE_")
    ]
    old = tmp_path / "old.env"
    lines += [f"SAFEROUTE_BACKUP_TO={archived.repository.folder}", "SAFEROUTE_OWNER_PASSWORD=owner"]
    old.write_text("\n".join(lines))
    rehearse = partial(saferoute, "stack", "up", "--from-backup", old, "--rehearse")
    segment = write(archived, "rehearsed")
    done = rehearse()
    assert (done.returncode, "The restore works" in done.stdout) == (0, True), done.stderr
    (file,) = archived.repository.folder.glob(f"archive/**/{segment}*")
    whole = damage(archived, f"archive/**/{segment}*")
    done = rehearse()
    file.write_bytes(whole)
    assert (done.returncode, "FAILED" in done.stderr, "works" in done.stdout) == (1, True, False)


def test_a_damaged_wal_file_is_a_gap(archived: Archived, run) -> None:
    write(archived, "before_the_damage")
    segment = write(archived, "damaged")
    write(archived, "after_the_damage")
    damage(archived, f"archive/**/{segment}*")
    tables, said = restored(archived, run, "before_the_damage", "after_the_damage")
    assert (tables, f"ended before the WAL file {segment}" in said) == (["before_the_damage"], True)

    verify, health = run("backup", "verify"), run("backup", "health")
    assert (verify.returncode, segment in verify.stderr) == (1, True)
    assert (health.returncode, segment in health.stdout) == (1, True)
    refused = run("restore", "--beside", "--to", archived.moment())
    assert (refused.returncode, "gets no further than" in refused.stderr) == (2, True)
    assert "Backup " in run("backup", "--due").stdout
    assert [run("backup", word).returncode for word in ("health", "verify")] == [0, 0]


def test_an_empty_last_wal_file_is_a_gap_until_it_is_put_back(archived: Archived, run) -> None:
    segment = write(archived, "emptied")
    whole = damage(archived, f"archive/**/{segment}*", 0)
    assert ", except " in run("backup", "list").stdout
    assert [run("backup", word).returncode for word in ("health", "verify")] == [1, 1]
    next(archived.repository.folder.glob(f"archive/**/{segment}*")).write_bytes(whole)
    assert [run("backup", word).returncode for word in ("verify", "health")] == [0, 0]


def test_a_damaged_backup_is_replaced_by_a_full_one(archived: Archived, run) -> None:
    full = [each for each in archived.repository.backups() if each.kind == "full"][-1]
    damage(archived, f"backup/saferoute/{full.label}/**/*")
    verify = run("backup", "verify")
    assert (verify.returncode, full.label in verify.stdout.partition("Damaged")[2]) == (1, True)
    assert run("backup", "health").returncode == 1
    assert ", full: " in run("backup", "--due").stdout
    assert [run("backup", word).returncode for word in ("health", "verify")] == [0, 0]


def test_a_backup_whose_full_one_was_deleted_does_not_count(archived: Archived, run) -> None:
    full = [each for each in archived.repository.backups() if each.kind == "full"][-1]
    folder = archived.repository.folder / "backup" / "saferoute" / full.label
    folder.rename(moved := archived.repository.folder.parent / "moved")
    health, listed = run("backup", "health"), run("backup", "list", "--json")
    moved.rename(folder)
    assert (health.returncode, json.loads(listed.stdout)[-1]["state"]) == (1, "damaged")


def test_the_plan_warns_if_the_end_of_the_archive_is_missing(archived: Archived, run) -> None:
    lose(archived, write(archived, "at_the_end"))
    assert run("restore", "--to", "latest").stderr.count("gets no further than") == 1


def test_a_timeline_without_its_history_is_restorable_from_its_own_backup(archived, run) -> None:
    promote(archived)
    segment = write(archived, "without_history")
    lose(archived, f"{segment[:8]}.history")
    assert "would follow timeline" in run("backup", "health").stdout
    assert backup.catch_up(archived.repository)
    tables, said = restored(archived, run, "without_history")
    assert (tables, "Warning" in said) == (["without_history"], False)


@pytest.mark.usefixtures("run")
def test_the_backup_after_a_promotion_is_repeated_until_it_succeeds(archived, monkeypatch) -> None:
    def a_minute_later() -> int:
        archived.execute("update core.last_backup set examined_at = now() - interval '1 minute'")
        maintenance.backup_if_due()
        return archived.repository.backups()[-1].timeline

    monkeypatch.setenv("SAFEROUTE_BACKUP_CONFIG", str(archived.repository.config))
    monkeypatch.setattr(settings(), "backup_config", archived.repository.config)
    before = a_minute_later()
    promote(archived)
    write(archived, "promoted")
    folder = archived.repository.folder / "backup" / "saferoute"
    folder.chmod(0o500)
    assert a_minute_later() == before
    level, text = seen_by_a_cluster(archived)
    assert (level, "The last attempt to back up failed" in text) == ("red", True)
    folder.chmod(0o750)
    assert a_minute_later() == before + 1
    with psycopg.connect(archived.conninfo) as db:
        assert db.execute("select state, is_due from ops.backups").fetchone() == ("green", False)


@pytest.mark.usefixtures("run")
def test_a_time_after_the_archive_is_refused_while_the_primary_is_down(archived) -> None:
    way = recovery.find_way(archived.repository, archived.moment() + timedelta(minutes=1))
    archived.server.stop()
    try:
        with pytest.raises(OperatorError, match="ends before that time, at 2"):
            recovery.archive_up_to(archived.repository, way)
    finally:
        archived.server.start()


@pytest.mark.servers
@pytest.mark.usefixtures("run")
def test_a_clusters_watcher_backs_up_a_promoted_server(archived: Archived) -> None:
    before = archived.repository.backups()[-1].timeline
    archived.execute("update core.last_backup set examined_at = now() - interval '1 minute'")
    command = [sys.executable, "-m", "ops.database.backups.watcher"]
    variables = {**os.environ, "SAFEROUTE_BACKUP_CONFIG": str(archived.repository.config)}
    with subprocess.Popen(command, env=variables) as watcher:
        try:
            promote(archived)
            wait_for(
                lambda: archived.repository.backups()[-1].timeline > before,
                "a backup",
                120,
                pause_s=1,
            )
        finally:
            watcher.terminate()
