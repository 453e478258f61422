"""Tests a complete local installation, started as `make up` starts it."""

import json
import os
import re
import signal
import socket
from functools import partial
from pathlib import Path

import httpx
import psycopg
import pytest

from ops.command import main
from ops.servers.supervision import Supervisor
from tests.support.command import saferoute, saferoute_here
from tests.support.forked import Forked
from tests.support.osm_text import node, way, write_text
from tests.support.stack import BUS, EVERYTHING, OURS, Stack, four_ports, lets_in
from tests.support.waiting import ask_until, wait_for

_wait_until = partial(ask_until, seconds=60, pause_s=0.002)


def test_up_starts_every_process_and_keeps_the_secrets_private(stack: Stack) -> None:
    assert list(stack.processes()) == EVERYTHING
    assert stack.listening() == [True] * 4
    secrets = stack.folder / "saferoute.env"
    assert secrets.stat().st_mode & 0o777 == 0o600
    assert (stack.folder / "supervisor.sock").stat().st_mode & 0o077 == 0


def test_links_in_messages_lead_to_the_gateway(stack: Stack) -> None:
    with stack.connect("owner", "primary") as owner:
        (address,) = owner.execute("select public_url from core.site").fetchone()
    assert address == f"http://127.0.0.1:{stack.ports[3]}"
    assert "<html" in httpx.get(f"{address}/contact").text


def test_a_second_up_changes_nothing(stack: Stack) -> None:
    before = stack.processes(), (stack.folder / "saferoute.env").read_text()
    stack.up()
    assert (stack.processes(), (stack.folder / "saferoute.env").read_text()) == before


def test_the_demo_walk_is_watched_and_its_sos_delivered(stack: Stack) -> None:
    found = saferoute("demo", "walk", "--speed", "4", **stack.environment)
    assert found.returncode == 0, found.stderr
    assert "Sam saw 24 of 24 positions live" in found.stdout
    told = re.findall(r"^ *(\w+) +(.+?)  +(.+?)  +[\d.]+ s *$", found.stdout, re.MULTILINE)
    assert {("Sam", "sms", "sent"), ("Alex", "email", "sent")} <= set(told)
    assert ("Sam", "the app, live", "shown: raised") in told
    assert ("Robin", "the app, live", "shown: acknowledged") in told
    link = re.search(r"http\S+/watch#\S+", found.stdout)
    assert link is not None
    page, token = link[0].split("#")
    assert "<html" in httpx.get(page).text
    news = page.replace("/watch", "/live/events?once=true")
    shown = httpx.get(news, headers={"Authorization": f"Bearer {token}"}).json()
    assert shown["state"] == "ended", "it is true after the demo, too"
    assert len(shown["path"]) > 24
    assert shown["path"][-1][:2] == [shown["position"]["lon"], shown["position"]["lat"]]


def test_statement_statistics_show_functions_but_no_password(stack: Stack) -> None:
    def counted() -> int:
        calls = 0
        for server in ("primary", "replica"):
            with stack.connect("admin", server) as operator:
                operator.execute("set role operator")
                kept = operator.execute("select query, calls from pg_stat_statements").fetchall()
                slowest = operator.execute("select function_name, calls from ops.slowest_calls")
                calls += dict(slowest.fetchall()).get("safe_routes") or 0
            assert not any("alter role" in query.lower() for query, _ in kept)
        return calls

    before = counted()
    for number in range(6):
        trip = {"from_lon": 7.4 + number / 1e4, "from_lat": 43.7, "to_lon": 7.405, "to_lat": 43.705}
        httpx.post(
            f"http://127.0.0.1:{stack.ports[3]}/rpc/safe_routes", json=trip
        ).raise_for_status()
    assert 6 <= counted() - before < 12, "a call counts once, although it takes two statements"


def test_up_loads_a_crime_file_once_and_reports_the_period_of_its_crimes(
    stack: Stack, tmp_path: Path
) -> None:
    header = "Crime ID,Month,Reported by,Falls within,Longitude,Latitude,Crime type"
    row = ",2025-06,Gridshire Police,Gridshire Police,{:.4f},{:.4f},Robbery"
    rows = [row.format(7.4 + step / 1000, 43.7 + step / 1000) for step in range(8)]
    crimes = tmp_path / "2025-06-gridshire-street.csv"
    crimes.write_text("\n".join([header, *rows, ""]))
    answer = stack.up("--crime", crimes, "--city", "gridtown")
    assert re.findall(r"^ loaded +(\d+)", answer, re.MULTILINE) == ["8"]
    assert "Crimes from 2025-06-01 to 2025-06-30." in answer


def test_up_creates_upcoming_partitions(stack: Stack) -> None:
    address = {"host": "127.0.0.1", "port": stack.ports[0], "dbname": "saferoute"}
    password = stack.setting("SAFEROUTE_OWNER_PASSWORD")
    horizon = "select max(upper_bound) from core.periods('core.journey_points')"
    with psycopg.connect(**address, user="saferoute_owner", password=password) as owner:
        before = owner.execute(horizon).fetchone()
        last = "select period::text from core.periods('core.journey_points') order by lower_bound"
        owner.execute(f"drop table {owner.execute(last).fetchall()[-1][0]}")
        assert owner.execute(horizon).fetchone() < before
        owner.commit()
        stack.up()
        assert owner.execute(horizon).fetchone() == before


def test_servers_do_not_run_as_root_and_listen_only_on_loopback(stack: Stack) -> None:
    pids = stack.processes()
    servers = [name for name in EVERYTHING if name not in OURS]
    assert all(Path(f"/proc/{pids[name]}").stat().st_uid != 0 for name in servers)
    listeners = Path("/proc/net/tcp").read_text() + Path("/proc/net/tcp6").read_text()
    buses = [port + BUS for port in stack.redis_ports]
    ours = [stack.api_port, stack.api_port + 1, stack.live_port, stack.live_port + 1]
    ours += [stack.admin_port + number for number in range(5)] + [stack.ports[3] + 1]
    for port in (*stack.ports, *ours, *stack.redis_ports, *buses):
        addresses = re.findall(rf": ([0-9A-F]+):{port:04X} \S+ 0A ", listeners)
        assert addresses == ["0100007F"]


@pytest.mark.parametrize("name", ["replica", "analysts"])
def test_a_standby_does_not_hold_a_superusers_password(stack: Stack, name: str) -> None:
    data = Path(stack.setting("SAFEROUTE_SERVERS")) / name
    kept = (data / "saferoute.conf").read_text() + (data / "postgresql.auto.conf").read_text()
    assert "user=replicator" in kept
    assert stack.setting("SAFEROUTE_ADMIN_PASSWORD") not in kept


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ((), "primary|saferoute_owner"),
        (("standby",), "replica|saferoute_owner"),
        (("replica",), "replica|saferoute_owner"),
        (("analysts",), "analysts|analyst"),
        (("analysts", "-U", "postgres"), "analysts|postgres"),
    ],
)
def test_psql_reaches_each_server(stack: Stack, words: tuple[str, ...], expected: str) -> None:
    query = "select current_setting('cluster_name'), current_user"
    done = saferoute("psql", *words, "-XAtc", query, **stack.environment, PGHOSTADDR="127.0.0.2")
    assert done.stdout.strip() == expected, done.stderr


def test_psql_names_the_servers_if_it_gets_another_word(stack: Stack) -> None:
    done = saferoute("psql", "replica9", **stack.environment)
    assert (done.returncode, "primary, standby, analysts, replica" in done.stderr) == (2, True)


def test_logs_shows_one_program_or_one_kind(stack: Stack) -> None:
    def shown(name: str) -> list[str]:
        return re.findall(r"^==> .*/(.*)\.log <==$", stack.run("logs", name).stdout, re.M)

    assert (shown("api-1"), shown("api")) == (["api-1"], ["api-1", "api-2"])
    assert "There is no program ap. Choose one of supervisor" in stack.run("logs", "ap").stderr


def test_logs_follows_a_log(stack: Stack, tmp_path: Path) -> None:
    output = tmp_path / "output"
    words = ("saferoute", "stack", "logs", "primary", "--follow")
    known = {**os.environ, **stack.environment}
    process = Forked(main, *words, environment=known, stdout=output, stderr=tmp_path / "errors")
    try:
        wait_for(lambda: output.exists() and output.read_text(), "the last lines")
        with stack.connect("admin", "primary") as admin:
            admin.execute("do $$ begin raise log 'a new line'; end $$")
        wait_for(lambda: "a new line" in output.read_text(), "the new line")
    finally:
        process.kill()
        process.wait()


def test_status_warns_if_only_standbys_that_may_lag_could_take_over(stack: Stack) -> None:
    warning = "primary: No standby could take over"
    assert warning not in saferoute("replicas", "status", **stack.environment).stdout
    lagging = stack.environment | {"SAFEROUTE_LAG_TOLERANT_REPLICAS": "replica,analysts"}
    shown = saferoute("replicas", "status", **lagging)
    assert (shown.returncode, warning in shown.stdout) == (1, True)


def test_status_shows_each_standbys_lag(stack: Stack) -> None:
    shown = stack.run("status").stdout
    assert re.findall(r"^ *(\w+) .* [\d,.]+ MB, [\d.]+ s *$", shown, re.M) == EVERYTHING[1:3]


@pytest.mark.parametrize(
    ("role", "server", "is_let_in"),
    [
        ("analyst", "primary", False),
        ("analyst", "replica", False),
        ("analyst", "analysts", True),
        ("authenticator", "replica", True),
        ("authenticator", "analysts", False),
        ("owner", "primary", True),
        ("owner", "analysts", False),
        ("replicator", "analysts", False),
        ("admin", "analysts", True),
    ],
)
def test_each_role_can_connect_only_to_its_servers(
    stack: Stack, role: str, server: str, is_let_in: bool
) -> None:
    assert lets_in(stack, role, server) == is_let_in


def test_a_personal_analyst_login_reaches_only_the_analysts_standby(stack: Stack) -> None:
    with stack.connect("admin", "primary") as admin:
        admin.execute("create role anna login password 'anna' in role analyst")
    there = "select count(*) from pg_roles where rolname = 'anna'"
    for server in ("replica", "analysts"):
        with stack.connect("admin", server) as admin:
            admin.autocommit = True
            _wait_until(lambda admin=admin: admin.execute(there).fetchone() == (1,))
    for server in ("primary", "replica"):
        with pytest.raises(psycopg.OperationalError, match="rejects connection"):
            psycopg.connect(stack.conninfo("analyst", server), user="anna", password="anna")
    psycopg.connect(stack.conninfo("analyst", "analysts"), user="anna", password="anna").close()


def test_an_analyst_reads_and_cannot_write(stack: Stack) -> None:
    with stack.connect("analyst", "analysts") as analyst:
        shown = {
            name: analyst.execute(f"show {name}").fetchone()[0]
            for name in ("statement_timeout", "search_path", "hot_standby_feedback")
        }
        assert shown == {
            "statement_timeout": "1h",
            "search_path": "analytics, public",
            "hot_standby_feedback": "off",
        }
        counted = "select sum(crimes) from analytics.crimes_by_cell_month"
        with stack.connect("owner", "primary") as owner:
            assert analyst.execute(counted).fetchall() == owner.execute(counted).fetchall()
        may = "select has_database_privilege(current_database(), 'create, temporary')"
        assert analyst.execute(may).fetchone() == (False,)
        with pytest.raises(psycopg.errors.ReadOnlySqlTransaction):
            analyst.execute("create temporary table mine (n integer)")
        analyst.rollback()
        # The role is read-only by default, and the standby refuses to override that.
        with pytest.raises(psycopg.errors.FeatureNotSupported, match="during recovery"):
            analyst.execute("set transaction read write")


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("remove", "primary", "--yes"), "primary is the primary, so it cannot be removed"),
        (("remove", "replica", "--yes"), "replica is the last replica"),
        (("remove", "analysts", "--yes"), "standby cannot be removed"),
        (
            ("remove", "nobody", "--yes"),
            "There is no database server nobody. Choose one of primary, replica, analysts",
        ),
        (("switchover", "--to", "analysts", "--yes"), "cannot become the primary"),
        (("switchover", "--to", "primary", "--yes"), "primary is the primary already"),
        (("add", "third"), "names its replicas automatically"),
    ],
)
def test_harmful_replica_commands_are_refused(
    stack: Stack, words: tuple[str, ...], said: str
) -> None:
    answer = saferoute_here("replicas", *words, **stack.environment)
    assert answer.returncode == 2
    assert said in answer.stderr.splitlines()[-1]


def test_up_reports_a_port_that_is_in_use_and_starts_nothing(tmp_path) -> None:
    stack = Stack(tmp_path / "state", four_ports())
    with socket.create_server(("127.0.0.1", stack.ports[1])):
        result = stack.run("up")
        assert result.returncode == 2
        assert result.stderr.count("\n") <= 2
        assert str(stack.ports[1]) in result.stderr
        assert stack.listening() == [False, True, False, False]
    assert stack.run("clean", "--yes").returncode == 0


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (["--osm", "nowhere.osm.pbf"], "nowhere.osm.pbf is not a file"),
        (["--crime", __file__], "needs a city"),
    ],
)
def test_a_bad_option_gives_a_one_line_error(tmp_path, arguments, said) -> None:
    result = Stack(tmp_path / "state", (1, 2, 3, 4)).run("up", *arguments)
    assert result.returncode == 2
    assert said in result.stderr
    assert len(result.stderr.splitlines()) == 1
    assert not (tmp_path / "state").exists()


@pytest.mark.parametrize("address", ["127.0.0.1:2", "192.0.2.1:15434", "15434", "127.0.0.1:here"])
def test_an_unusable_analyst_address_is_refused(tmp_path, address: str) -> None:
    stack = Stack(tmp_path / "state", (1, 2, 3, 4))
    environment = {**stack.environment, "SAFEROUTE_ANALYST_ADDRESS": address}
    result = saferoute("stack", "up", **environment)
    assert result.returncode == 2
    assert "SAFEROUTE_ANALYST_ADDRESS" in result.stderr
    assert len(result.stderr.splitlines()) == 1
    assert not stack.folder.exists()


def test_check_lists_what_a_trial_installation_lacks_for_production(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        # The crimes of the test town have fixed dates.
        db.execute("update ops.thresholds set amount = 36500 where name = 'crime_data_red_days'")
    done = saferoute("check", "--json", **stack.environment)
    assert done.returncode == 1, done.stderr
    found = json.loads(done.stdout)
    problems = {each["subject"] for each in found if each["level"] == "problem"}
    assert problems == {"secrets", "public address", "channels", "backups", "availability"}
    assert {"Redis", "pg_dump", "database"} <= {e["subject"] for e in found if e["level"] == "ok"}

    done = saferoute("check", **stack.environment)
    broken, _, steps = done.stdout.partition("Before going live:")
    assert (done.returncode, "PROBLEM" in done.stdout) == (1, False), broken
    assert "the backups are on this machine" in steps


def test_the_advice_for_an_orphaned_slot_works(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        db.execute("select pg_create_physical_replication_slot('old_replica', true)")
        said = saferoute("check", **stack.environment).stdout
        [advice] = re.findall("PROBLEM  replicas .*gone for good, run `saferoute (.*?)`", said)
        done = saferoute(*advice.split(), "--yes", **stack.environment)
        assert done.returncode == 0, done.stderr
        slots = db.execute("select slot_name from pg_replication_slots order by 1").fetchall()
    assert slots == [("analysts",), ("replica",)]


def test_up_succeeds_if_no_sample_walk_can_be_found(stack: Stack, tmp_path: Path) -> None:
    """The map has two identical, unconnected street networks 1.5 km apart.

    `up` looks for a sample walk between corners about that far apart, and finds no route.
    """
    parts = []
    for first, west in ((1, -101.0), (101, -100.982)):
        parts += [node(first + n, west + n % 6 / 2000, 40 + n // 6 / 2000) for n in range(36)]
    for first in (1, 101):
        for n in range(6):
            row, column = range(first + 6 * n, first + 6 * n + 6), range(first + n, first + 36, 6)
            parts.append(way(first + n, list(row), {"highway": "residential"}))
            parts.append(way(first + 10 + n, list(column), {"highway": "residential"}))
    said = stack.up("--osm", write_text(tmp_path / "islands.osm", *parts))
    assert "The platform is up, but the sample walk failed" in said


def test_status_fails_while_a_worker_is_frozen(stack: Stack) -> None:
    pid = Supervisor(stack.folder).process("worker-default").pid
    os.kill(pid, signal.SIGSTOP)
    try:
        shown = stack.run("status")
    finally:
        os.kill(pid, signal.SIGCONT)
    assert shown.returncode == 1
    assert "Down: worker-default." in shown.stdout


def test_status_fails_while_a_program_is_down(stack: Stack) -> None:
    assert stack.run("status").returncode == 0
    Supervisor(stack.folder).stop_process("worker-default")
    shown = saferoute("status", **stack.environment)
    assert (shown.returncode, "Down: worker-default." in shown.stdout) == (1, True)


def test_clean_needs_confirmation_and_then_removes_the_whole_installation(stack: Stack) -> None:
    servers = Path(stack.setting("SAFEROUTE_SERVERS"))
    assert stack.run("clean").returncode != 0
    assert servers.exists()
    assert stack.run("clean", "--yes").returncode == 0
    assert not servers.exists()
    assert not stack.folder.exists()
    assert stack.listening() == [False] * 4
