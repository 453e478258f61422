"""Upgrade an earlier release on one server, under calls and with an open alert.

Every kind of link that the release can read is polled throughout.

The server is a public one with its own settings file, so it needs no system user and no unit.
`tests/machines/test_one_server.py` covers those. The first test upgrades the previous release. The
others run in order on one server, whose release is so old that PostgreSQL must restart.

In one upgrade from 1.1.0 on two busy cores, none of 966 calls failed, and the slowest waited 5.4 s.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from ops.servers.supervision import Supervisor
from tests.migration.releases import NEEDS_RESTART, PREVIOUS
from tests.support import named_town
from tests.support.links import add_links
from tests.support.stack import Stack, four_ports
from tests.support.upgrading import LINKS, TRAFFIC, Call, calls, check_out, failed, polling, summary
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.servers, pytest.mark.outside]
STAKE = "Watched walks: 1."
CONTACT = """insert into core.contacts
    (contact_id, user_id, name, from_name, channel, address, language, priority, state)
    values (gen_random_uuid(), %s, 'Mum', 'Kim', 'sms', '+442079460001', 'en', 1, 'accepted')
    returning contact_id"""
IS_ALERTED = "select count(contact_id) from core.alert_deliveries where user_id = %s"


@dataclass
class Server:
    """A server that runs the code in `clone`, and the log of the calls that it gets."""

    stack: Stack
    clone: Path
    log: Path

    def attempt(self, *arguments: object, stdin: int = subprocess.DEVNULL) -> tuple[int, str]:
        """Run the clone's `saferoute`, and return its exit code and all that it printed."""
        known = self.stack.environment
        if (self.stack.folder / "saferoute.env").exists():
            known = {"SAFEROUTE_ENV_FILE": known["SAFEROUTE_ENV_FILE"]}
        else:
            primary = f"127.0.0.1:{self.stack.ports[0]}"
            known |= dict.fromkeys(
                ("SAFEROUTE_DATABASE_HOSTS", "SAFEROUTE_ANALYST_ADDRESS"), primary
            )
            known["SAFEROUTE_REDIS_HOSTS"] = f"127.0.0.1:{self.stack.redis_ports[0]}"
        done = subprocess.run(
            [Path(sys.executable).with_name("saferoute"), *map(str, arguments)],
            env={**os.environ, **known, "PYTHONPATH": str(self.clone)},
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout

    def run(self, *arguments: object, stdin: int = subprocess.DEVNULL) -> str:
        code, said = self.attempt(*arguments, stdin=stdin)
        assert code == 0, said
        return said

    def ask(self, query: str, *values: object) -> Any:
        with self.stack.connect("admin", "primary") as admin:
            return admin.execute(query, values).fetchone()[0]

    def pids(self) -> dict[str, int]:
        return {each.name: each.pid for each in Supervisor(self.stack.folder).processes()}

    def calls_after(self, moment: float) -> list[Call]:
        """Wait for 30 further calls, and return all that began after `moment`."""
        count = len(calls(self.log))
        wait_for(lambda: len(calls(self.log)) >= count + 30, "further calls", 60)
        return [call for call in calls(self.log) if call.began > moment]


@pytest.fixture(scope="module")
def folder() -> Iterator[Path]:
    """Yield a folder that other users can enter, because nginx's user runs the clone's script."""
    with tempfile.TemporaryDirectory(prefix="saferoute-upgrade-") as name:
        Path(name).chmod(0o755)
        yield Path(name)


@contextmanager
def serving(release: str, folder: Path) -> Iterator[Server]:
    """Run a release under calls, and then give its clone the files of the working tree."""
    folder.mkdir()
    server = Server(Stack(folder / "state", four_ports()), folder / "clone", folder / "calls")
    check_out(server.clone, release)
    try:
        # The self-test calls the public address, so that must be a port of this test's own.
        public = ("--public", f"https://localhost:{server.stack.ports[3]}", "--behind-proxy")
        server.run("stack", "up", *public, "--osm", named_town.write(folder))
        url, walker = f"http://127.0.0.1:{server.stack.ports[3]}", str(uuid4())
        tokens = [server.run("token", "--sub", user).strip() for user in (walker, uuid4())]
        server.ask(CONTACT, walker)
        command = [sys.executable, TRAFFIC, url, *tokens]
        with server.log.open("ab") as log, subprocess.Popen(command, stdout=log) as traffic:
            try:
                wait_for(lambda: server.ask(IS_ALERTED, walker), "a message to the contact", 60)
                with server.stack.connect("admin", "primary") as admin:
                    links = add_links(admin, walker)
                if release == NEEDS_RESTART:
                    del links["check_in_links"]  # It cannot read this link without checking in.
                with polling(url, links, server.log):
                    assert not failed(server.calls_after(0))
                    check_out(server.clone, None)
                    yield server
            finally:
                traffic.kill()
    finally:
        server.attempt("stack", "clean", "--yes")


@pytest.fixture(scope="module")
def server(folder: Path) -> Iterator[Server]:
    with serving(NEEDS_RESTART, folder / NEEDS_RESTART) as server:
        yield server


def test_the_previous_release_is_upgraded_under_calls_with_an_open_alert(folder: Path) -> None:
    walk = (
        "select array[a.state, w.state, a.alert_id::text]"
        " from core.alerts as a inner join core.watches as w using (journey_id)"
    )
    with serving(PREVIOUS, folder / PREVIOUS) as server:
        before, pids = server.ask(walk), server.pids()
        assert before[:2] == ["active", "active"]
        said = server.run("upgrade")
        made = server.calls_after(0)
        print(said, summary(made))
        assert not failed(made)
        kept = {name for name, pid in server.pids().items() if pids.get(name) == pid}
        assert kept == {"primary", "redis-1", "gateway"}
        assert "nothing to apply" in server.run("migrate", "--dry-run")
        assert server.ask(walk) == before
        assert {call.function for call in made} >= set(LINKS)


def test_a_dry_run_lists_the_steps_and_changes_nothing(server: Server) -> None:
    state = "select max(number) from core.migrations"
    before = server.pids(), server.ask(state), server.run("backup", "list", "--json")
    said = server.run("upgrade", "--dry-run")
    print(said)
    assert said.index("saferoute backup") < said.index("saferoute stack up")
    assert "files of sql/" in said
    assert STAKE in said
    assert (server.pids(), server.ask(state), server.run("backup", "list", "--json")) == before


def test_the_upgrade_fails_no_call_and_puts_off_the_restart_of_postgresql(server: Server) -> None:
    before, backups = server.pids(), server.run("backup", "list", "--json").count('"backup"')
    said = server.run("upgrade")
    made = server.calls_after(0)
    print(said, summary(made))
    assert not failed(made)
    kept = {name for name, pid in server.pids().items() if before.get(name) == pid}
    assert kept == {"primary", "redis-1", "gateway"}
    assert server.run("backup", "list", "--json").count('"backup"') == backups + 1
    assert "nothing to apply" in server.run("migrate", "--dry-run")
    assert "PostgreSQL must restart" in said
    assert STAKE in said
    assert "saferoute stack up --restart" in said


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
