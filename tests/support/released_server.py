"""A public server that runs an earlier release under calls, ready to be upgraded."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx

from ops.servers.supervision import Supervisor
from tests.support import named_town
from tests.support.earlier_libraries import link_libraries
from tests.support.links import add_link, add_links
from tests.support.stack import Stack, four_ports
from tests.support.upgrading import TRAFFIC, Call, calls, check_out, failed, polling
from tests.support.waiting import wait_for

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
    has_standby: bool = False

    def attempt(self, *arguments: object, stdin: int = subprocess.DEVNULL) -> tuple[int, str]:
        """Run the clone's `saferoute`, and return its exit code and all that it printed."""
        known = self.stack.environment
        if (self.stack.folder / "saferoute.env").exists():
            known = {"SAFEROUTE_ENV_FILE": known["SAFEROUTE_ENV_FILE"]}
        else:
            primary = f"127.0.0.1:{self.stack.ports[0]}"
            known["SAFEROUTE_ANALYST_ADDRESS"] = primary
            if not self.has_standby:
                known["SAFEROUTE_DATABASE_HOSTS"] = primary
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

    def call(self, function: str, bearer: str | None = None, **arguments: object) -> Any:
        headers = {"Authorization": f"Bearer {bearer}"} if bearer else {}
        url = f"http://127.0.0.1:{self.stack.ports[3]}/rpc/{function}"
        response = httpx.post(url, json=arguments, headers=headers, timeout=30)
        assert response.is_success, response.text
        return response.json()

    def pids(self) -> dict[str, int]:
        return {each.name: each.pid for each in Supervisor(self.stack.folder).processes()}

    def calls_after(self, moment: float) -> list[Call]:
        """Wait for 30 further calls, and return all that began after `moment`."""
        count = len(calls(self.log))
        wait_for(lambda: len(calls(self.log)) >= count + 30, "further calls", 60)
        return [call for call in calls(self.log) if call.began > moment]


def new_walker(server: Server) -> tuple[str, str]:
    """Return the id and the token of a new person who has a contact."""
    walker = str(uuid4())
    server.ask(CONTACT, walker)
    return walker, server.run("token", "--sub", walker).strip()


def raise_an_alert(server: Server, **arguments: object) -> tuple[str, str, str]:
    """Raise a new person's SOS. Return its id, her token and her contact's link."""
    walker, bearer = new_walker(server)
    alert_id = server.call("raise_sos", bearer, alert_id=str(uuid4()), **arguments)["alert_id"]
    wait_for(lambda: server.ask(IS_ALERTED, walker), "a message to the contact", 60)
    with server.stack.connect("admin", "primary") as admin:
        return alert_id, bearer, add_link(admin, "alert_links", walker)


def close_an_alert(server: Server) -> tuple[str, str]:
    """Raise a new person's SOS, and let her contact close it. Return its id and his link."""
    alert_id, _, link = raise_an_alert(server)
    server.call("resolve_by_link", token=link)
    return alert_id, link


@contextmanager
def serving(release: str, folder: Path, *, has_standby: bool = False) -> Iterator[Server]:
    """Run a release under calls, and then give its clone the files of the working tree."""
    folder.mkdir()
    stack = Stack(folder / "state", four_ports())
    server = Server(stack, folder / "clone", folder / "calls", has_standby)
    check_out(server.clone, release)
    libraries = link_libraries(server.clone)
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
                with polling(url, links, server.log):
                    assert not failed(server.calls_after(0))
                    for link in libraries:
                        link.unlink()
                    check_out(server.clone, None)
                    yield server
            finally:
                traffic.kill()
    finally:
        server.attempt("stack", "clean", "--yes")
