"""The database judges the backups at once, and the command that it names makes them green again."""

import os
import re
import shutil
import signal
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import psycopg
import pytest

from ops.database.backups import command as backup
from ops.database.backups import recovery
from tests.support.archived import Archived, archiving_primary
from tests.support.command import saferoute_here
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(
    not Path("/usr/bin/pgbackrest").exists(), reason="pgbackrest is not installed"
)


@pytest.fixture(scope="module")
def archived(cluster_directory: Path) -> Iterator[Archived]:
    for found in archiving_primary(cluster_directory / "remedies"):
        backup.make(found.repository)
        yield found


@pytest.fixture
def run(archived: Archived):
    return partial(saferoute_here, SAFEROUTE_BACKUP_CONFIG=str(archived.repository.config))


def verdict(archived: Archived) -> tuple[str, str, str | None]:
    """Return the worst concern about the backups, without taking new readings."""
    with psycopg.connect(archived.conninfo) as db:
        query = "select state, says, remedy from ops.verdict() where concern = 'backups'"
        return db.execute(query).fetchone()


def mend(archived: Archived, run, state: str, said: str, **environment: str) -> None:
    """Expect this concern, run the last command of its remedy, and expect green."""
    found, says, remedy = verdict(archived)
    assert (found, said in says) == (state, True), says
    done = run(*re.findall(r"`saferoute ([^`]+)`", remedy)[-1].split(), **environment)
    assert done.returncode == 0, done.stderr
    assert verdict(archived)[0] == "green", verdict(archived)


def newest(archived: Archived) -> Path:
    return archived.repository.folder / "backup/saferoute" / archived.repository.backups()[-1].label


def oldest_segment(archived: Archived) -> Path:
    return min(archived.repository.folder.glob("archive/*/*/*/*.zst"))


@pytest.mark.parametrize(
    ("statement", "state", "said"),
    [
        ("ended_at = now() - interval '49 hours'", "red", "is 2.0 days old"),
        ("ended_at = null", "yellow", "No backup is recorded"),
        ("failure = 'the disk was full'", "red", "last attempt"),
        ("verified_at = now() - interval '49 hours'", "red", "is overdue"),
        ("examined_at = now() - interval '61 minutes'", "unknown", "has not examined"),
        ("timeline = 0", "yellow", "has become the primary"),
    ],
)
def test_a_reading_that_is_old_or_missing(archived, run, statement, state, said) -> None:
    archived.execute(f"update core.last_backup set {statement}")
    mend(archived, run, state, said)


def test_the_command_judges_by_the_threshold_in_the_database(archived, run) -> None:
    change = "update ops.thresholds set amount = {} where name = 'backup_red_s'"
    archived.execute(change.format(0))
    strict = run("backup", "health")
    archived.execute(change.format(172800))
    assert (strict.returncode, "days old" in strict.stdout) == (1, True)
    assert run("backup", "health").returncode == 0


@pytest.mark.parametrize("damage", [Path.unlink, lambda file: file.write_bytes(b"x" * 99)])
def test_a_backup_without_a_manifest(archived, run, damage: Callable[[Path], object]) -> None:
    for file in newest(archived).glob("backup.manifest*"):
        damage(file)
    assert run("backup", "verify").returncode == 1
    mend(archived, run, "red", "")
    assert archived.repository.backups()[-1].kind == "full"


@pytest.mark.parametrize("content", [b"", b"x" * 999])
def test_an_unreadable_oldest_wal_file(archived, run, content: bytes) -> None:
    oldest_segment(archived).write_bytes(content)
    (newest(archived) / "bundle/1").write_bytes(b"rotten")
    assert run("backup", "verify").returncode == 1
    mend(archived, run, "red", "The verification failed")


def test_a_lasting_failure_costs_one_full_backup_and_no_wal_file(archived, run) -> None:
    closed = oldest_segment(archived)
    closed.chmod(0)
    try:
        assert run("backup", "verify").returncode == 1
        before = len(archived.repository.backups())
        run("backup", "--due")
        run("backup", "--due")
        assert [each.kind for each in archived.repository.backups()[before:]] == ["full"]
        assert run("backup", "health").returncode == 1
    finally:
        closed.chmod(0o640)
    archived.execute("update core.last_backup set verification_failed_at = now() - interval '2 h'")
    assert (run("backup", "--due").stdout, verdict(archived)[0]) == ("", "green")


def test_damage_inside_a_backup(archived, run) -> None:
    (newest(archived) / "bundle/1").write_bytes(b"rotten")
    assert run("backup", "verify").returncode == 1
    mend(archived, run, "red", "")


def test_an_offline_backup_that_a_dba_has_made_does_not_count(archived, run) -> None:
    before = archived.repository.backups()
    archived.repository.run("backup", "--type=diff", "--no-online", "--force")
    assert archived.repository.backups() == before
    assert run("backup", "health").returncode == 0
    assert run("backup").returncode == 0
    assert (run("backup", "verify").returncode, verdict(archived)[0]) == (0, "green")


def test_a_repository_that_cannot_be_read(archived, run) -> None:
    config = archived.repository.config
    text = config.read_text()
    config.write_text(text.replace("cipher-pass=", "cipher-pass=x"))
    status = run("backup", "health").returncode
    config.write_text(text)
    assert status == 1
    mend(archived, run, "red", "cannot be examined")


def test_an_emptied_repository(archived, run, tmp_path: Path) -> None:
    for entry in archived.repository.folder.iterdir():
        shutil.move(entry, tmp_path)
    assert run("backup", "--due").stdout == ""
    mend(archived, run, "red", "There is no backup")


def test_every_backup_is_deleted(archived, run) -> None:
    for folder in archived.repository.folder.glob("backup/saferoute/2*"):
        shutil.rmtree(folder)
    assert run("backup", "health").returncode == 1
    mend(archived, run, "red", "Every backup is damaged or deleted")


def test_archiving_that_somebody_has_diverted_is_red(archived, run) -> None:
    archived.execute("alter system set archive_command = 'true'")
    archived.execute("select pg_reload_conf()")
    try:
        wait_for(lambda: "archives no WAL" in run("backup", "health").stdout, "a red state")
    finally:
        archived.execute("alter system reset archive_command")
        archived.execute("select pg_reload_conf()")
    wait_for(lambda: verdict(archived)[0] == "green", "a green state")


def test_wal_that_waits_for_a_destination_that_hangs(archived, run) -> None:
    with psycopg.connect(archived.conninfo, autocommit=True) as db:
        db.execute("update ops.thresholds set amount = 1 where name = 'backup_wal_yellow_files'")
        [(archiver,)] = db.execute(
            "select pid from pg_stat_activity where backend_type = 'archiver'"
        )
        os.kill(archiver, signal.SIGSTOP)
        try:
            db.execute("select pg_switch_wal()")
            run("backup", "health")
        finally:
            os.kill(archiver, signal.SIGCONT)
        recovery.archive_everything(archived.conninfo)
        mend(archived, run, "yellow", "are not backed up yet")
        db.execute("update ops.thresholds set amount = 99 where name = 'backup_wal_yellow_files'")


def test_damaged_pages_are_rebuilt_from_an_older_backup(archived, run) -> None:
    archived.execute("create table public.notes as select 'kept' as note")
    archived.execute("checkpoint")
    with psycopg.connect(archived.conninfo) as db:
        [(file,)] = db.execute("select pg_relation_filepath('public.notes')")
    with (archived.server.data / file).open("r+b") as pages:
        pages.seek(8000)
        pages.write(b"rotten")
    run("backup")
    state, says, remedy = verdict(archived)
    assert (state, "damaged pages" in says) == ("red", True)
    assert "`saferoute restore --to latest`" in remedy
    archived.go_back(archived.moment())  # The command needs an installation, and then does this.
    mend(archived, run, "red", "")
    with psycopg.connect(archived.conninfo) as db:
        assert db.execute("table public.notes").fetchall() == [("kept",)]


def test_another_passphrase_in_the_settings(archived, run) -> None:
    other = {"SAFEROUTE_BACKUP_PASSPHRASE": "another passphrase of some length"}
    assert run("backup", "health", **other).returncode == 1
    mend(archived, run, "red", "is not the passphrase", **other)
