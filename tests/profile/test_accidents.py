"""A local installation meets a stepping clock, a damaged Redis file and a rehearsed restore.

It has a clock of its own (tests/clock/clock.c). The machine's clock is never set.
"""

import os
import shutil
import struct
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import pytest

from common.system.paths import REPOSITORY
from ops.servers.supervision import Supervisor
from tests.support.leftovers import remember_installation
from tests.support.small_map import GRID, write_map
from tests.support.stack import REDIS, Stack, four_ports
from tests.support.waiting import ask_until, wait_for

pytestmark = pytest.mark.servers
COMMAND = Path(sys.executable).with_name("saferoute")
HOUR, DAY = 3600, 86400
CONTACT = """
insert into core.contacts
    (contact_id, user_id, name, from_name, channel, address, language, priority, state)
values (gen_random_uuid(), %s, 'Ben', 'Zoe', 'sms', '+442079460123', 'en', 1, 'accepted')
"""
POSITIONS = "select from core.journey_points where journey_id = %s"
IS_SENT = """
select from core.alert_deliveries where alert_id = %s and channel = 'sms' and sent_at is not null
"""


@dataclass
class Server:
    """A local installation whose clock the test can step."""

    stack: Stack
    folder: Path
    offset_s: int = 0

    @property
    def environment(self) -> dict[str, str]:
        return {
            **os.environ,
            **self.stack.environment,
            "LD_PRELOAD": str(self.folder / "clock.so"),
            "COLUMNS": "300",
        }

    @property
    def servers(self) -> Path:
        return Path(self.stack.setting("SAFEROUTE_SERVERS"))

    def run(self, *words: object) -> subprocess.CompletedProcess[str]:
        command = [COMMAND, *map(str, words)]
        return subprocess.run(
            command, env=self.environment, capture_output=True, text=True, check=False
        )

    def step(self, seconds: int) -> None:
        self.offset_s += seconds
        with (self.folder / "steps").open("r+b") as file:
            file.write(struct.pack("q", self.offset_s))

    def query(self, statement: str, *arguments: object) -> list[tuple[Any, ...]]:
        with self.stack.connect("admin", "primary") as db:
            cursor = db.execute(statement, arguments)
            return cursor.fetchall() if cursor.description is not None else []

    def walker(self) -> str:
        """Return the token of a new person who has a contact."""
        user = uuid4()
        self.query(CONTACT, user)
        return self.run("token", "--sub", user).stdout.split()[0]

    def call(self, token: str, function: str, **arguments: object) -> Any:
        """Return a call's result, or None if nothing answers yet."""
        url = f"http://127.0.0.1:{self.stack.ports[3]}/rpc/{function}"
        try:
            answer = httpx.post(url, json=arguments, headers={"Authorization": f"Bearer {token}"})
        except httpx.TransportError:
            return None
        assert not answer.is_client_error, answer.text
        return answer.json() if answer.is_success else None

    def walk(self) -> str:
        """Store a walk with one position."""
        token, walk = self.walker(), str(uuid4())
        [(now,)] = self.query("select now()")
        point = {"recorded_at": now.isoformat(), "lon": -1.99, "lat": 51.21}
        self.call(token, "start_journey", journey_id=walk, from_lon=-1.99, from_lat=51.21)
        assert self.call(token, "record_points", journey_id=walk, points=[point])["accepted"] == 1
        return walk

    def sos(self, token: str, **arguments: object) -> str:
        alert = str(uuid4())
        wait_for(lambda: self.call(token, "raise_sos", alert_id=alert, **arguments), "an answer")
        return alert

    def wait_for_sms(self, alert: str) -> None:
        """Wait for the 30 s that an SOS may take after a step."""
        waited = ask_until(lambda: bool(self.query(IS_SENT, alert)), seconds=30, pause_s=0.1)
        print(f"The SMS left after {waited:.1f} s.")

    def wait_for_maintenance(self) -> None:
        """Wait until the maintenance has run by the clock's present time."""
        query = """select from core.maintenance_runs as r, core.clock as c
            where r.ended_at between c.stepped_at and now()
                and c.stepped_at between now() - interval '1 hour' and now()
                and r.parent = 'core.journey_points'::regclass"""
        wait_for(lambda: self.query(query), "a run of the maintenance")


@pytest.fixture(scope="module")
def installed() -> Iterator[Server]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        folder.chmod(0o755)
        (folder / "steps").write_bytes(bytes(8))
        build = ["cc", "-O2", "-shared", "-fPIC", f'-DSTEPS_FILE="{folder / "steps"}"']
        source = REPOSITORY / "tests/clock/clock.c"
        subprocess.run([*build, "-o", folder / "clock.so", source], check=True)
        (backups := folder / "backups").mkdir()
        if os.geteuid() == 0:
            shutil.chown(backups, "postgres")
        found = Server(Stack(folder / "state", four_ports()), folder)
        remember_installation(found.stack.folder / "saferoute.env")
        try:
            town = write_map(folder / "gridtown.osm.pbf", GRID)
            done = found.run("stack", "up", "--osm", town, "--backup-to", backups)
            assert done.returncode == 0, done.stderr
            yield found
        finally:
            found.run("stack", "clean", "--yes")


@pytest.fixture
def server(installed: Server) -> Server:
    """The installation, started again if the previous test has stopped it."""
    if not Supervisor(installed.stack.folder).runs:
        assert installed.run("stack", "up").returncode == 0
    return installed


def test_a_rehearsal_finds_an_open_alert_and_tells_nobody(server: Server) -> None:
    server.wait_for_sms(server.sos(server.walker()))
    assert server.run("backup").returncode == 0
    assert server.run("stack", "down").returncode == 0
    files = {path: path.stat().st_mtime for path in server.folder.rglob("*") if path.is_file()}
    settings = server.stack.folder / "saferoute.env"
    done = server.run("stack", "up", "--from-backup", settings, "--rehearse")
    assert "Open alerts: 1." in done.stdout, done.stderr
    # The outbox, the logs of all programs and the backups are among these files.
    assert {p: p.stat().st_mtime for p in server.folder.rglob("*") if p.is_file()} == files
    assert not any(server.stack.listening())


def test_an_sos_leaves_after_a_boot_with_a_damaged_redis_file(server: Server) -> None:
    token = server.walker()
    assert server.run("stack", "down").returncode == 0
    for name in REDIS:  # The zeros stand where the session was ended.
        with max(server.servers.glob(f"{name}/**/*.incr.aof")).open("ab") as file:
            file.write(b"*3\r\n$3\r\nSET\r\n$7\r\nsession\r\n$1\r\nx\r\n" + bytes(512))
    with subprocess.Popen([COMMAND, "run", "all"], env=server.environment) as service:
        try:
            server.wait_for_sms(server.sos(token))
            wait_for(lambda: server.run("status").returncode == 0, "a whole platform", pause_s=1)
            assert "redis-1 could not read its files" in server.run("status").stdout
            for number, _ in enumerate(REDIS, 1):
                with server.stack.redis(number) as redis:
                    assert not redis.keys("session")
        finally:
            service.terminate()


def test_an_sos_leaves_while_redis_and_the_route_engine_cannot_start(server: Server) -> None:
    token, supervisor = server.walker(), Supervisor(server.stack.folder)
    assert server.run("stack", "down").returncode == 0
    own = server.servers / "redis.local.conf"
    before = own.read_text()
    own.write_text("logfile /nonexistent/redis.log\n")
    broken = server.environment | {"SAFEROUTE_ROUTING_SOCKET": "/proc/nonexistent/routing.sock"}
    with subprocess.Popen([COMMAND, "run", "all"], env=broken) as service:
        try:
            server.wait_for_sms(server.sos(token))
            assert not supervisor.is_working("redis-1")
            log = supervisor.log("supervisor")
            wait_for(lambda: "exited: routing (exit status 1" in log.read_text(), "its failure")
        finally:
            service.terminate()
            own.write_text(before)


def test_a_leap_ahead_and_back_keeps_positions_and_alerts(server: Server) -> None:
    walk, alert = server.walk(), server.sos(server.walker())
    server.step(45 * DAY)
    server.wait_for_maintenance()
    assert "has leapt ahead by 45 days" in server.run("status").stdout
    assert server.query(POSITIONS, walk)
    server.step(-45 * DAY)
    server.wait_for_maintenance()
    assert server.query(POSITIONS, walk)
    assert server.query("select state from core.alerts where alert_id = %s", alert) == [("active",)]


def test_a_countdown_and_a_new_sos_outlast_a_step_back(server: Server) -> None:
    counting = server.sos(server.walker(), countdown_s=10)
    server.step(-HOUR)
    server.wait_for_sms(server.sos(server.walker()))
    server.wait_for_sms(counting)
    assert "clock was set back by" in server.run("status").stdout


def test_a_server_that_was_off_retires_its_positions_within_a_day(server: Server) -> None:
    walk = server.walk()
    assert server.run("stack", "down").returncode == 0
    server.step(45 * DAY)
    assert server.run("stack", "up").returncode == 0
    server.wait_for_maintenance()
    assert server.query(POSITIONS, walk)
    server.step(13 * HOUR)
    wait_for(lambda: not server.query(POSITIONS, walk), "no old position")
