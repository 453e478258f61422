"""Tests backups, point-in-time recovery and failing WAL archiving, on a dedicated server."""

import itertools
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import psycopg
import pytest

from ops.database.backups import archiving, beside, passphrase, recovery
from ops.database.backups import command as backup
from ops.database.backups import health as backup_health
from ops.database.backups.destination import Destination
from ops.database.backups.pgbackrest import Repository
from ops.deployment.local import environment
from ops.servers import passwords, private
from ops.servers.postgres import Server
from ops.shared.errors import OperatorError
from tests.support.archived import Archived, archiving_primary
from tests.support.command import saferoute_here
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(
    not Path("/usr/bin/pgbackrest").exists(), reason="pgbackrest is not installed"
)


@pytest.fixture(scope="module")
def archived(cluster_directory: Path) -> Iterator[Archived]:
    yield from archiving_primary(cluster_directory / "archived")


@pytest.mark.servers
@pytest.mark.core
def test_a_restore_returns_every_table_to_the_target_time(archived: Archived) -> None:
    add = (
        "insert into core.api_keys (name, contact, digest, scopes)"
        " values ('{0}', 'a@mail.example', sha256('{0}'), '{{routes}}')"
    )
    archived.execute(add.format("before the backup"))
    first = backup.make(archived.repository)
    assert first.kind == "full"
    # Wait for the next full second, because a backup can be restored only to target times from the
    # second after it ended.
    archived.execute(f"select pg_sleep_until('{first.ended.isoformat()}')")
    archived.execute(add.format("between backup and moment"))
    then, moment = archived.contents(), archived.moment()
    archived.execute(add.format("after the moment"))
    archived.execute("update core.error_codes set message = 'gone'")
    later, second_moment = archived.contents(), archived.moment()
    archived.execute("drop table core.contact_links; delete from core.api_keys")
    assert backup.make(archived.repository).kind == "incremental"

    assert archived.go_back(moment).backup.label == first.label
    assert archived.contents() == then

    # After the restore, the server accepts writes and is backed up and archived as before.
    archived.execute(add.format("on the new timeline"))
    assert backup.make(archived.repository).timeline == 2
    # If an operator restored to too early a time, a second restore can still reach a later time on
    # the abandoned timeline.
    way = archived.go_back(second_moment)
    assert (way.backup.label, way.timeline) == (first.label, 1)
    assert archived.contents() == later
    with psycopg.connect(archived.conninfo) as connection:
        left = "select count(*) from pg_file_settings where name like 'recovery%'"
        assert connection.execute(left).fetchone() == (0,)
    backup.make(archived.repository)
    assert "status: ok" in archived.repository.run("verify", "--output=text", "--verbose")


def test_a_login_that_was_dropped_or_disabled_stays_disabled(archived: Archived) -> None:
    archived.execute('create role "Zoë" login; create role ben login; create role kept login')
    archived.execute("drop role \"Zoë\"; alter role ben valid until '2020-01-01'")
    archived.execute("alter role analyst nologin")
    todays = passwords.of_logins()
    archived.execute("create role \"Zoë\" login; alter role ben valid until 'infinity'")
    archived.execute("alter role analyst login")
    archived.server.stop()
    unasked, asked = (recovery.finish(archived.server, each) for each in (None, todays))
    archived.server.start()
    assert "old passwords: Zoë, " in unasked
    assert "stay disabled: Zoë, analyst, ben." in asked
    assert passwords.of_logins().keys() == todays.keys() > {"kept"}


def test_settings_that_lack_the_passphrase_get_the_one_in_use(archived, tmp_path) -> None:
    file = tmp_path / "saferoute.env"
    environment.write(file, {"SAFEROUTE_SERVERS": str(archived.server.data.parent)})
    assert environment.settle(file)["SAFEROUTE_BACKUP_PASSPHRASE"] == archived.repository.passphrase


def test_verify_refuses_settings_that_could_not_restore(archived) -> None:
    config = {"SAFEROUTE_BACKUP_CONFIG": str(archived.repository.config)}
    done = saferoute_here("backup", "verify", SAFEROUTE_BACKUP_PASSPHRASE="other" * 8, **config)
    assert (done.returncode, "is not the passphrase" in done.stderr) == (2, True)


def test_the_same_passphrase_is_not_called_new(archived) -> None:
    config = str(archived.repository.config)
    done = saferoute_here("backup", "--new-passphrase", SAFEROUTE_BACKUP_CONFIG=config)
    assert "UNCHANGED" in done.stdout, done.stderr


def test_the_backup_repository_is_private_and_encrypted(archived: Archived) -> None:
    repository = archived.repository.config.parent / "repository"
    assert repository.stat().st_mode & 0o077 == 0
    assert archived.repository.config.stat().st_mode & 0o077 == 0
    archived.execute("create table core.secret as select 'where-she-walked' as place")
    backup.make(archived.repository, full=True)
    files = [path for path in repository.rglob("*") if path.is_file()]
    # Every file has the header of OpenSSL's AES encryption.
    assert {path.read_bytes()[:8] for path in files} == {b"Salted__"}


def test_a_copy_beside_is_read_only_and_leaves_the_backups_alone(archived, monkeypatch):
    repository, folder = archived.repository, archived.server.data.parent
    run = partial(saferoute_here, "restore", SAFEROUTE_BACKUP_CONFIG=str(repository.config))
    last = (repository.backups() or [backup.make(repository)])[-1]
    archived.execute(f"create table core.lost as select 7 from pg_sleep_until('{last.ended}')")
    to, timelines = ("--beside", "--to", archived.moment()), repository.histories()
    archived.execute("drop table core.lost")
    assert "no backup is older" in run("--beside", "--to", "2020-01-01 00:00 UTC").stderr
    monkeypatch.setattr(beside, "_PORTS", [archived.server.port])
    assert "in use" in run(*to).stderr
    monkeypatch.setattr(beside, "_PORTS", [archived.server.port, free_port()])
    with monkeypatch.context() as patch:
        patch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=10**6))
        assert "only 1 MB free" in run(*to).stderr
    try:
        done = run(*to)
        assert beside.DISCARD in done.stdout, done.stderr
        with psycopg.connect(archived.conninfo, **beside.find(folder).address) as copy:
            assert copy.execute("table core.lost").fetchall() == [(7,)]
            with pytest.raises(psycopg.errors.ReadOnlySqlTransaction):
                copy.execute("delete from core.lost")
        assert repository.histories() == timelines
    finally:
        run("--discard-copy", "--yes")
    assert not list(folder.glob("copy*"))


def test_health_reports_unarchived_and_dropped_wal(
    archived: Archived, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert backup_health.read(archived.repository).state == "green"
    with _read_only(archived.repository.config.parent / "repository" / "archive"):
        with monkeypatch.context() as patch:
            patch.setattr(recovery, "_SECONDS_TO_ARCHIVE", 0.5)
            with pytest.raises(OperatorError, match="not archived"):
                recovery.archive_everything(archived.conninfo)
        wait_for(lambda: backup_health.read(archived.repository).state == "red", "a red state")
        (problem,) = backup_health.read(archived.repository).problems
        assert "could not be archived" in problem
        with psycopg.connect(archived.conninfo, autocommit=True) as connection:
            # When the queue of unarchived WAL overflows, the queued WAL is dropped so that writes
            # can continue.
            wanted = connection.execute("select pg_walfile_name(pg_current_wal_lsn())").fetchone()
            given_up = "select last_archived_wal >= %s from pg_stat_archiver"

            def is_given_up() -> bool:
                connection.execute("select pg_current_xact_id()")
                connection.execute("select pg_switch_wal()")
                return connection.execute(given_up, wanted).fetchone() == (True,)

            wait_for(is_given_up, "WAL that is dropped")
        assert backup_health.read(archived.repository).state == "red"
    recovery.archive_everything(archived.conninfo)
    (problem,) = backup_health.read(archived.repository).problems
    assert "a restore gets no further than" in problem
    with pytest.raises(OperatorError, match="is missing or damaged"):
        recovery.find_way(archived.repository, archived.moment())
    backup.make(archived.repository)
    assert backup_health.read(archived.repository).state == "green"


def test_a_second_database_cannot_take_over_the_repository(archived: Archived) -> None:
    first = archived.repository
    if not first.backups():
        backup.make(first)
    folder = archived.server.data.parent.with_name("second")
    server = Server(folder / "primary", free_port())
    server.create_primary(first.variables["PGPASSWORD"], OPTIONS)
    archiving.configure(folder, server, Destination(str(first.folder)))
    second = replace(first, config=archiving.configuration(folder))
    assert first.knows_database()
    assert not second.knows_database()
    server.start()
    try:
        with pytest.raises(OperatorError, match="holds the backups of another database"):
            second.prepare()
    finally:
        server.stop("immediate")
    assert first.owners() == [first.database()]


def _moved_to(archived: Archived, folder: Path) -> Repository:
    """Return a repository for the same server in another folder."""
    config = archived.repository.config.with_name("moved.conf")
    servers = archived.server.data.parent
    with archiving.draft(servers, archived.server, Destination(str(folder))) as draft:
        private.write(config, draft.config.read_text(), "postgres")
    return replace(archived.repository, config=config)


def test_health_names_a_missing_folder(archived: Archived) -> None:
    folder = archived.server.data.with_name("unmounted")
    found = backup_health.read(_moved_to(archived, folder))
    assert found.state == "red"
    assert found.problems[0].startswith(f"The backup folder {folder} does not exist.")
    assert found.facts["free bytes"] is None


def test_health_says_that_the_next_backup_does_not_fit(archived: Archived) -> None:
    folder = archived.server.data.with_name("small")
    folder.mkdir()
    mount = ["mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", folder]
    if os.geteuid() != 0 or subprocess.run(mount, check=False).returncode:
        pytest.skip("mounting a small disk needs root")
    try:
        shutil.chown(folder, "postgres", "postgres")
        found = backup_health.read(_moved_to(archived, folder))
    finally:
        subprocess.run(["umount", folder], check=True)
    assert found.facts["free bytes"] == 2**20
    assert f"{folder} has 1.0 MB free" in found.problems[-1]
    assert "will not fit" in found.problems[-1]


def test_a_full_backup_that_cannot_fit_is_not_begun(archived: Archived, monkeypatch) -> None:
    before = archived.repository.backups() or [backup.make(archived.repository)]
    monkeypatch.setattr(backup_health, "free_bytes", lambda _: 1000)
    with pytest.raises(OperatorError, match="not begun"):
        backup.make(archived.repository, full=True)
    assert archived.repository.backups() == before


def test_a_wrong_passphrase_is_named_and_never_written(archived: Archived, monkeypatch) -> None:
    repository, servers = archived.repository, archived.server.data.parent
    before = repository.config.read_text()
    monkeypatch.setattr(archiving.logins, "password", lambda _: "another")
    with pytest.raises(OperatorError, match="does not open with SAFEROUTE_BACKUP_PASSPHRASE"):
        archiving.check_passphrase(servers, archived.server)
    archiving.configure(servers, archived.server)  # A reboot does this without the check.
    assert repository.config.read_text() == before
    wrong = {
        "SAFEROUTE_BACKUP_PASSPHRASE": "x" * 20,
        "SAFEROUTE_BACKUP_CONFIG": str(repository.config),
    }
    assert "is not the passphrase" in saferoute_here("backup", "health", **wrong).stdout
    with pytest.raises(OperatorError, match="does not open with this passphrase"):
        _moved_to(archived, repository.folder).backups()


def test_a_new_passphrase_for_an_empty_place_keeps_the_old_one(archived, monkeypatch) -> None:
    servers = archived.server.data.parent.with_name("emptied")
    archiving.configure(servers, archived.server)
    monkeypatch.setattr(archiving.logins, "password", lambda _: "another")
    archiving.configure(servers, archived.server)
    kept = [Repository(path).passphrase for path in sorted(servers.glob("backup/pgbackrest.*"))]
    assert kept == [archived.repository.passphrase, "another"]


@pytest.mark.parametrize("writes", [3, 4, 5])
def test_an_interrupted_change_of_the_passphrase_loses_nothing(archived, monkeypatch, writes):
    repository, new = archived.repository, "a new one, with = and # and ü"
    before = repository.backups() or [backup.make(repository)]
    old, run, count = repository.passphrase, Repository.run, itertools.count()

    def interrupted(self, command, *arguments, **options):
        if command == "repo-put" and next(count) == writes:
            raise InterruptedError
        return run(self, command, *arguments, **options)

    monkeypatch.setattr(Repository, "run", interrupted)
    with pytest.raises(InterruptedError):
        passphrase.change(repository, new)
    assert repository.backups() == before
    recovery.archive_everything(archived.conninfo)
    passphrase.change(repository, new)
    assert (repository.passphrase, repository.backups()) == (new, before)
    assert not passphrase.fits(repository, old)
    passphrase.change(repository, old)


def test_a_pgbackrest_without_repo_put_is_refused_with_advice(archived, monkeypatch) -> None:
    repository, run = archived.repository, Repository.run
    before = repository.config.read_text()

    def without_it(self, *words, **options):
        return run(self, *(word.replace("repo-put", "removed") for word in words), **options)

    monkeypatch.setattr(Repository, "run", without_it)
    with pytest.raises(OperatorError, match=r"nothing was changed.*empty repository"):
        passphrase.change(repository, "another")
    assert repository.config.read_text() == before
    assert passphrase.fits(repository, repository.passphrase)


def test_the_database_knows_the_age_of_its_newest_backup(archived: Archived) -> None:
    made = backup.make(archived.repository)
    with psycopg.connect(archived.conninfo) as db, db.transaction(force_rollback=True):
        query = "select state, ended_at from ops.backups"
        assert db.execute(query).fetchall() == [("green", made.ended)]
        for ended_at, state in (("now() - interval '49 hours'", "red"), ("null", "yellow")):
            db.execute(f"update core.last_backup set ended_at = {ended_at}")
            assert db.execute(query).fetchone()[0] == state


def test_the_passphrase_does_not_change_during_a_backup(archived: Archived) -> None:
    with archived.repository.lock(), pytest.raises(OperatorError, match="is running"):
        passphrase.change(archived.repository, "another")


@contextmanager
def _read_only(folder: Path) -> Iterator[None]:
    folders = [folder, *(path for path in folder.rglob("*") if path.is_dir())]
    for path in folders:
        path.chmod(0o500)
    yield
    for path in folders:
        path.chmod(0o750)
