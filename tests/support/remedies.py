"""Reads the concerns of the verdict, and runs the remedies that they name."""

import re

import psycopg

from tests.support.command import saferoute_here
from tests.support.waiting import wait_for


def concerns(db: psycopg.Connection, concern: str) -> dict[str, str]:
    """Return what the verdict says is wrong with one concern, each with its remedy."""
    query = "select says, remedy from ops.verdict() where concern = %s and state <> 'green'"
    return dict(db.execute(query, [concern]).fetchall())


def commands(db: psycopg.Connection, concern: str, words: str) -> list[str]:
    """Return the commands and statements in the remedy of the one concern that has these words."""
    found = concerns(db, concern)
    remedies = [remedy or says for says, remedy in found.items() if words in says]
    assert len(remedies) == 1, found
    return re.findall("`(.*?)`", remedies[0])


def run(db: psycopg.Connection, command: str, **environment: str) -> None:
    """Run a command of `saferoute`, or else a statement."""
    if command.startswith("saferoute "):
        done = saferoute_here(*command.split()[1:], **environment)
        assert done.returncode == 0, done.stdout + done.stderr
    else:
        db.execute(command)


def lose_slot(db: psycopg.Connection, slot: str) -> None:
    """Write WAL until PostgreSQL invalidates an unused slot, while the others keep up."""
    behind = "select from pg_replication_slots where active and safe_wal_size < 16e6"
    lost = "select from pg_replication_slots where slot_name = %s and wal_status = 'lost'"
    db.execute("alter system set max_slot_wal_keep_size = '48MB'")
    db.execute("select pg_reload_conf()")
    try:
        while not db.execute(lost, [slot]).rowcount:
            db.execute("select pg_logical_emit_message(true, 'test', ''), pg_switch_wal()")
            wait_for(lambda: not db.execute(behind).rowcount, "standbys that keep up")
            db.execute("checkpoint")
    finally:
        db.execute("alter system reset max_slot_wal_keep_size")
        db.execute("select pg_reload_conf()")
