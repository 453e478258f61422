"""Each test causes concerns on a public server, runs the command that they name, and sees them end.

The remedies change the server for good, so these tests come last.
"""

import json
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest

from common.system.paths import FILES
from ops.database.backups import archiving
from ops.database.backups.pgbackrest import Repository
from ops.servers import postgres
from tests.health.conftest import Server
from tests.support.command import saferoute
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS

pytestmark = pytest.mark.servers


def concerns(server: Server) -> list[str]:
    found = json.loads(saferoute("check", "--json", **server.environment).stdout)
    return [f"{each['subject']}: {each['text']}" for each in found if each["level"] != "ok"]


def advice(text: str) -> list[str]:
    """Return what a concern has in backticks, or the section of the manual to which it links."""
    if link := re.search(r"(docs/\S+\.md)#([\w-]+)", text):
        sections = (FILES / link[1]).read_text().split("\n## ")
        text += next(s for s in sections if s.lower().replace(" ", "-").startswith(link[2]))
    return re.findall(r"(?<!`)`([^`\n]+)`", text)


def follow(server: Server, command: str, *patterns: str, place: Path | None = None) -> None:
    """Expect a concern for each pattern that names this command. Run it, and expect none."""
    before = concerns(server)
    for pattern in patterns:
        found = [each for each in before if re.search(pattern, each)]
        assert found, "\n".join([pattern, *before])
        assert command in advice(found[0])
    server.run(*(place if word == "PLACE" else word for word in command.split()[1:]))
    subjects = tuple(pattern.partition(" ")[0] for pattern in patterns)
    # The machine's own disk may be nearly full, whatever we do.
    left = [each for each in concerns(server) if each.startswith(subjects)]
    assert [each for each in left if "disks: " not in each or "/disk/" in each] == []


def move_backups(server: Server, name: str, *patterns: str) -> None:
    (place := server.folder / name).mkdir()
    shutil.chown(place, "postgres")
    follow(server, "saferoute stack up --backup-to PLACE", *patterns, place=place)


def servers(server: Server) -> Path:
    return Path(server.stack.setting("SAFEROUTE_SERVERS"))


def back_up_as(server: Server, other: postgres.Server, *steps: str) -> None:
    """Run commands of pgBackRest for another database server, in this server's repository."""
    login = {"PGHOST": "127.0.0.1", "PGPASSWORD": server.stack.setting("SAFEROUTE_ADMIN_PASSWORD")}
    repository = Repository(archiving.configuration(servers(server)), login)
    for step in steps:
        repository.run(*step.split(), f"--pg1-path={other.data}", f"--pg1-port={other.port}")


@contextmanager
def promoted_copy(server: Server) -> Iterator[postgres.Server]:
    """Run a copy of the database on a new timeline, which archives to the same repository."""
    copy = postgres.Server(servers(server) / "copy", free_port())
    primary = postgres.Server(servers(server) / "primary", server.stack.ports[0])
    archives = archiving.options(archiving.configuration(servers(server)))
    archives["archive_command"] += f" --pg1-path={copy.data}"
    password = server.stack.setting("SAFEROUTE_REPLICATOR_PASSWORD")
    copy.create_standby(primary, password, "copy", {**OPTIONS, **archives, "hot_standby": "off"})
    copy.start()
    try:
        postgres.run("pg_ctl", "promote", "--wait", "-D", copy.data)
        with psycopg.connect(server.stack.conninfo("admin", "primary"), port=copy.port) as db:
            db.execute("checkpoint")
        with server.stack.connect("admin", "primary") as db:
            db.execute("select pg_drop_replication_slot('copy')")
        yield copy
    finally:
        copy.stop("immediate")
        shutil.rmtree(copy.data)


def test_a_full_redis_gets_a_higher_limit(server: Server) -> None:
    own_settings = servers(server) / "redis.local.conf"
    with server.stack.redis(1) as redis:
        redis.config_set("maxmemory", "8mb")
        with pytest.raises(Exception, match="maxmemory"):  # noqa: PT012
            for _ in range(1000):
                redis.rpush("filling", os.urandom(20_000))
    [text] = [each for each in server.problems() if each.startswith("Redis memory: ")]
    assert own_settings.name in advice(text)
    own_settings.write_text(next(each for each in advice(text) if each.startswith("maxmemory ")))
    follow(server, "saferoute stack up", "Redis memory: .* Nobody can sign in")


def test_backups_leave_a_full_disk_and_a_mirror_that_is_gone(server: Server) -> None:
    filling = server.folder / "disk/filling"
    filling.write_bytes(bytes(shutil.disk_usage(filling.parent).free - 1_000_000))
    archiving.configuration(servers(server)).with_name("mirror.path").write_text("/srv/walks")
    move_backups(
        server,
        "larger",
        "disks: the disk of .*/disk/backups",
        "backups: .* will not fit",
        "backups: The copy on the other machine",
    )


def test_backups_leave_a_repository_that_a_restored_copy_uses(server: Server) -> None:
    with promoted_copy(server) as copy:
        back_up_as(server, copy, "backup --type=full")
    move_backups(server, "unshared", "backups: .* is also used by a server")


def test_backups_leave_the_repository_of_another_database(server: Server) -> None:
    other = postgres.Server(servers(server) / "other", free_port())
    archives = archiving.options(archiving.configuration(servers(server)))
    archives["archive_command"] += f" --pg1-path={other.data}"
    other.create_primary(server.stack.setting("SAFEROUTE_ADMIN_PASSWORD"), OPTIONS | archives)
    other.start()
    try:
        back_up_as(server, other, "stanza-upgrade", "backup --type=full --start-fast")
    finally:
        other.stop("immediate")
        shutil.rmtree(other.data)
    move_backups(server, "own", "backups: .* belongs to another database")


def test_a_lone_primary_gets_a_replica(server: Server) -> None:
    follow(server, "saferoute replicas add", "replicas: No server follows")
