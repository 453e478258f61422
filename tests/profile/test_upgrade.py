"""Upgrade an earlier release on one server, under calls and with an open alert.

Every kind of link that the release can read is polled throughout.

The server is a public one with its own settings file, so it needs no system user and no unit.
`tests/machines/test_one_server.py` covers those. The first test upgrades an older release, which
must stop. The others run in order on one server of the previous release.
"""

import os
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import pytest

from ops.servers.postgres import OWN_SETTINGS
from tests.migration.releases import OLDER, PREVIOUS
from tests.support.released_server import (
    Server,
    close_an_alert,
    new_walker,
    raise_an_alert,
    serving,
)
from tests.support.upgrade_traffic import TRIP
from tests.support.upgrading import LINKS, failed, summary

pytestmark = [pytest.mark.servers, pytest.mark.outside]
STAKE = "Watched walks: 1."
WALK = """select array[a.state, w.state, a.alert_id::text]
    from core.alerts as a inner join core.watches as w using (journey_id)"""
NEWEST_MIGRATION = "select max(number) from core.migrations"


@pytest.fixture(scope="module")
def folder() -> Iterator[Path]:
    """Yield a folder that other users can enter, because nginx's user runs the clone's script."""
    with tempfile.TemporaryDirectory(prefix="saferoute-upgrade-") as name:
        Path(name).chmod(0o755)
        yield Path(name)


@pytest.fixture(scope="module")
def server(folder: Path) -> Iterator[Server]:
    """Yield the previous release, with a new setting for which PostgreSQL must restart."""
    with serving(PREVIOUS, folder / PREVIOUS) as server:
        with Path(server.stack.setting("SAFEROUTE_SERVERS"), OWN_SETTINGS).open("a") as own:
            own.write("max_files_per_process = 999\n")
        yield server


def test_an_older_release_keeps_serving_until_it_is_stopped_for_its_upgrade(folder: Path) -> None:
    with serving(OLDER, folder / OLDER) as server:
        walk, before = server.ask(WALK), (server.pids(), server.ask(NEWEST_MIGRATION))
        for command in ("upgrade", "stack up --restart", "migrate"):
            code, said = server.attempt(*command.split())
            assert (code, "Stop the platform" in said) == (2, True), said
        assert (server.pids(), server.ask(NEWEST_MIGRATION)) == before
        assert not failed(server.calls_after(0))

        for command in ("backup", "stack down", "upgrade --no-backup"):
            server.run(*command.split())
        assert not failed(server.calls_after(time.time()))
        assert "nothing to apply" in server.run("migrate", "--dry-run")
        assert server.ask(WALK) == walk


def test_a_dry_run_lists_the_steps_and_changes_nothing(server: Server) -> None:
    def state() -> tuple[object, ...]:
        return server.pids(), server.ask(NEWEST_MIGRATION), server.run("backup", "list", "--json")

    before = state()
    said = server.run("upgrade", "--dry-run")
    print(said)
    assert said.index("saferoute backup") < said.index("saferoute stack up")
    assert "files of sql/" in said
    assert STAKE in said
    assert state() == before


def test_the_upgrade_fails_no_call_and_puts_off_the_restart_of_postgresql(server: Server) -> None:
    before, backups = server.pids(), server.run("backup", "list", "--json").count('"backup"')
    walk = server.ask(WALK)
    assert walk[:2] == ["active", "active"]
    closed_id, link = close_an_alert(server)
    silent_id, hiding, silent_link = raise_an_alert(server, silent=True)
    (_, strolling), stroll = new_walker(server), {"journey_id": str(uuid4())}
    server.call("start_journey", strolling, **stroll, **TRIP)
    server.call("watch_journey", strolling, **stroll, silence_after="1 hour")
    said = server.run("upgrade")
    made = server.calls_after(0)
    print(said, summary(made))
    assert not failed(made)
    kept = {name for name, pid in server.pids().items() if before.get(name) == pid}
    assert kept == {"primary", "redis-1", "gateway"}
    assert server.run("backup", "list", "--json").count('"backup"') == backups + 1
    assert "nothing to apply" in server.run("migrate", "--dry-run")
    assert "PostgreSQL must restart" in said
    assert "Watched walks: 2." in said
    assert "saferoute stack up --restart" in said
    assert server.ask(WALK) == walk
    assert {call.function for call in made} >= set(LINKS)
    is_open = "select ended_at is null from core.alerts where alert_id = %s"
    assert not server.ask(is_open, closed_id)
    server.call("resume_by_link", token=link)
    assert server.ask(is_open, closed_id), "the contact can still take back his all-clear"
    assert server.call("raise_sos", hiding, alert_id=silent_id)["silent"]
    assert server.call("alert_by_link", token=silent_link)["silent"]
    watch = server.call("my_watch", strolling, **stroll)
    assert (watch["state"], watch["expected_at"]) == ("active", None)
    server.call("end_journey", strolling, **stroll)


def test_a_terminal_is_asked_and_enter_puts_the_restart_off(server: Server) -> None:
    before = server.pids()
    keyboard, terminal = os.openpty()
    try:
        os.write(keyboard, b"\n")
        assert "Restart now? [y/N]" in server.run("stack", "up", stdin=terminal)
    finally:
        os.close(keyboard)
        os.close(terminal)
    assert server.pids() == before


def test_a_change_that_cannot_be_rolled_is_refused_without_a_terminal(server: Server) -> None:
    before, began = server.pids(), time.time()
    template = server.clone / "deploy/supervisord.conf.j2"
    text = template.read_text()
    template.write_text(text.replace("program.stop_s ", "program.stop_s | replace(20, 21) "))
    try:
        code, said = server.attempt("stack", "up")
    finally:
        template.write_text(text)
    assert (code, STAKE in said, "api-1, api-2" in said) == (2, True, True), said
    assert server.pids() == before
    assert not failed(server.calls_after(began))


def test_the_alert_outlives_the_restart_that_the_operator_allows(server: Server) -> None:
    before, began = server.pids(), time.time()
    server.run("stack", "up", "--restart")
    ended = time.time()
    assert not failed(server.calls_after(ended))
    print("While PostgreSQL restarted:", summary(server.calls_after(began)))
    assert {name for name, pid in server.pids().items() if before[name] != pid} == {"primary"}
    assert "must restart" not in server.run("stack", "up")
    assert server.ask("select state from core.alerts where journey_id is not null") == "active"
