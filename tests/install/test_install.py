"""`saferoute install` on a managed server: its refusals, and a working installation."""

import subprocess
import uuid
from datetime import UTC, datetime

import httpx
import psycopg
from dotenv import dotenv_values

from common.system.paths import REPOSITORY
from ops.database.partitions import client_programs
from ops.database.schema import drift
from ops.deployment import upgrade_plan
from ops.deployment.install import needs
from tests.contract.people.person import Person, signed
from tests.contract.story import TRIP
from tests.support.command import saferoute_here, saferoute_killed
from tests.support.nginx import running_gateway
from tests.support.plain_redis import connect
from tests.support.serving import serve
from tests.support.waiting import eventually

PUBLIC_FUNCTIONS = """select proname from pg_proc
    where proowner::regrole::text ~ '^saferoute'
        and has_function_privilege('public', oid, 'execute')
"""


def test_install_refuses_another_applications_role_and_works_once_it_is_renamed(
    provider, monkeypatch
):
    provider.grant_what_providers_grant()
    provider.run("create role analyst login password 'theirs'")
    provider.run("create database shop owner analyst")
    before = provider.outside()

    refused = provider.install()
    assert refused.returncode == 2
    [line] = refused.stderr.splitlines()
    assert "analyst exists and was not created by Safe Route" in line
    assert "alter role analyst rename to" in line
    assert provider.outside() == before
    assert not provider.file.exists()

    provider.run("alter role analyst rename to shop_analyst")
    theirs = [row for row in provider.outside() if "shop" in row[0] or "postgres" in row[0]]
    urls = {"SAFEROUTE_ADMIN_URL": provider.url(), "SAFEROUTE_REDIS_URL": provider.redis_url}
    saferoute_killed("deployment.install.command._finish", "--on", provider.file, "install", **urls)
    done = saferoute_here("--on", provider.file, "install", "--public-url", "https://walks.example")
    assert done.returncode == 0, done.stderr
    assert "may log people's" in done.stdout, "only a superuser can change what is logged"
    assert set(theirs) <= set(provider.outside())
    assert provider.run("select rolname from pg_roles where rolname = 'replicator'") == []
    assert provider.file.stat().st_mode & 0o777 == 0o600
    assert provider.run(PUBLIC_FUNCTIONS, "walks") == []

    loaded = saferoute_here("--on", provider.file, "demo")
    assert loaded.returncode == 0, loaded.stderr
    settings = dotenv_values(provider.file)
    password = settings["SAFEROUTE_AUTHENTICATOR_PASSWORD"]
    with (
        serve([], "walks", password, awaits_redis=True, **settings) as api,
        running_gateway([httpx.URL(api.url).port]) as proxy,
        httpx.Client(base_url=proxy.url) as client,
        psycopg.connect(provider.superuser.conninfo("walks"), autocommit=True) as database,
    ):
        sign_up_walk_and_call_for_help(api, client, database)
        call_while_redis_refuses_scripts(provider, api, client)
    with connect(provider.redis_port, db=3) as redis:
        assert len(redis.keys("sessions:*")) == 1

    for command in (["backup"], ["backup", "health"], ["restore"], ["replicas", "switchover"]):
        answer = saferoute_here("--on", provider.file, *command)
        assert (answer.returncode, "your provider" in answer.stderr) == (2, True), answer.stderr

    # Without this, the upgrade would install packages into the environment that runs the tests.
    monkeypatch.setattr(upgrade_plan, "REPOSITORY", provider.file.parent)
    provider.run("grant execute on function api.raise_sos to public", "walks")
    assert provider.run(PUBLIC_FUNCTIONS, "walks") == [("raise_sos",)]
    upgrade_from_an_outdated_function(provider)
    assert provider.run(PUBLIC_FUNCTIONS, "walks") == []

    # A second installation is refused: it would share the roles, and its new passwords would lock
    # the first one out.
    before, first = provider.outside(), provider.file
    assert "correct the URL" in provider.install(database_url=provider.url("wakls")).stderr
    provider.file = first.with_name("second.env")
    assert "would lock it out" in provider.install(database_url=provider.url("second")).stderr
    assert provider.outside() == before


def upgrade_from_an_outdated_function(provider):
    def is_outdated():
        return bool(
            provider.run("select 1 from core.installed_files where digest = 'old'", "walks")
        )

    outdate = "update core.installed_files set digest = 'old' where path like '%/api/raise_sos.sql'"
    provider.run(outdate, "walks")
    further_host = provider.file.with_name("further.env")
    lines = provider.file.read_text().splitlines(keepends=True)
    further_host.write_text("".join(line for line in lines if "ADMIN_PASSWORD" not in line))

    assert "not ready for this version" in saferoute_here("--on", further_host, "upgrade").stderr
    assert "raise_sos.sql" in saferoute_here("--on", provider.file, "upgrade", "--dry-run").stdout
    unsaved = saferoute_here("--on", provider.file, "upgrade")
    assert (unsaved.returncode, "needs a backup" in unsaved.stderr) == (2, True)
    assert is_outdated()

    done = saferoute_here("--on", provider.file, "upgrade", "--no-backup")
    assert (done.returncode, is_outdated()) == (0, False), done.stderr
    remaining = done.stdout.partition("Do these steps yourself")[2]
    assert remaining.index("Restart") < remaining.index("saferoute migrate --phase post")
    assert saferoute_here("--on", further_host, "upgrade").returncode == 0
    assert "primary" in saferoute_here("--on", provider.file, "status").stdout


def sign_up_walk_and_call_for_help(api, client, database):
    def call(function, **arguments):
        answer = client.post(f"/rpc/{function}", json=arguments)
        assert answer.is_success, answer.text
        return answer.json()

    def sign_in_state():
        return httpx.get(f"{api.admin}/ready").json()["sign_in"]

    eventually(lambda: sign_in_state() == {"possible": True, "obstacles": []})
    client.headers.update(signed(Person(client, database).sign_up()))
    mum = {"name": "Mum", "channel": "sms", "address": "+351912345678", "from_name": "Robin"}
    call("add_contact", contact_id=str(uuid.uuid4()), **mum)
    query = "select parameters ->> 'link' from core.outbound_messages where address = %(address)s"
    [(link,)] = database.execute(query, mum)
    assert link.startswith("https://walks.example/")
    call("accept_contact", token=link.partition("#")[2])

    assert call("safe_routes", **TRIP)["features"]
    journey = {"journey_id": str(uuid.uuid4())}
    call("start_journey", **journey, **TRIP)
    point = {"lon": TRIP["from_lon"], "lat": TRIP["from_lat"]}
    points = [{**point, "recorded_at": datetime.now(UTC).isoformat()}]
    assert call("record_points", **journey, points=points)["accepted"] == 1
    call("raise_sos", alert_id=str(uuid.uuid4()), **journey)
    query = "select address from core.alert_deliveries where channel = 'sms'"
    assert (mum["address"],) in database.execute(query).fetchall()


def call_while_redis_refuses_scripts(provider, api, client):
    with connect(provider.redis_port) as redis:
        redis.execute_command("ACL SETUSER", "default", "-@scripting")
        try:
            login = {"email": "robin@example.org", "password": "correct horse battery"}
            assert client.post("/auth/sign-in", json=login).json()["code"] == "SR047"
            assert client.post("/rpc/my_contacts", json={}).is_success
            assert client.post("/rpc/raise_sos", json={"alert_id": str(uuid.uuid4())}).is_success
            # This is the path that the manual gives to load balancers.
            assert client.get("/.well-known/jwks.json").is_success
            eventually(lambda: "refuses Lua scripts" in httpx.get(f"{api.admin}/ready").text)
            assert provider.install("--check").returncode == 1
        finally:
            redis.execute_command("ACL SETUSER", "default", "+@all")


def test_migrate_restores_what_the_manual_drops_for_a_providers_upgrade(provider):
    provider.run("alter role dba superuser")
    assert provider.install().returncode == 0
    page = (REPOSITORY / "docs/how-to/upgrade-postgresql.md").read_text()
    obstacles = """select evtname from pg_event_trigger
        union select extname from pg_extension where extname = 'pgrouting'
        union select viewname from pg_views where definition ~ 'pg_stat_activity' order by 1"""
    before = provider.run(obstacles, "walks")
    provider.run(page.partition("```sql")[2].partition("```")[0], "walks")
    assert provider.run(obstacles, "walks") == []
    done = saferoute_here("--on", provider.file, "migrate")
    assert done.returncode == 0, done.stderr
    assert provider.run(obstacles, "walks") == before
    with psycopg.connect(provider.url()) as connection:
        assert drift.differences(connection) == []


def test_missing_rights_are_listed_and_a_dba_can_run_the_script(provider):
    before = provider.outside()
    checked = provider.install("--check")
    assert checked.returncode == 1
    for missing in ("CREATEDB", "CREATEROLE", "may not create postgis", "may not create pgrouting"):
        assert missing in checked.stdout
    assert provider.outside() == before
    assert not provider.file.exists()

    psql = [
        client_programs.newest().folder / "psql",
        "-Xq",
        provider.superuser.conninfo("postgres"),
    ]
    script = provider.install("--sql").stdout
    provider.run("create role worker")
    stopped = subprocess.run(psql, input=script, text=True, capture_output=True)
    assert "the role worker was not created by Safe Route" in stopped.stderr
    assert provider.run("select rolname from pg_roles where rolname = 'saferoute_owner'") == []
    provider.run("drop role worker")
    provider.run("create table orders ()", "walks")
    stopped = subprocess.run(psql, input=script, text=True, capture_output=True)
    assert "the database walks is in use by others" in stopped.stderr
    provider.run("drop table orders", "walks")
    subprocess.run(psql, input=script, text=True, check=True)

    checked = provider.install("--check")
    assert checked.returncode == 0, checked.stdout
    done = provider.install()
    assert done.returncode == 0, done.stderr
    assert "may log people's" not in done.stdout
    # Simulate a later release that changes the SQL files that need elevated rights. The admin role
    # must be able to migrate without the DBA's help.
    provider.run("update core.installed_files set digest = '' where path like 'schema/0%'", "walks")
    migrated = saferoute_here("--on", provider.file, "migrate")
    assert migrated.returncode == 0, migrated.stderr
    roles = provider.run("select rolname from pg_roles where oid >= 16384")
    assert {name for (name,) in roles} == {*needs.read().roles, "dba", "replicator"}


def test_migrate_refuses_to_take_over_another_applications_role(provider):
    provider.run("create role analyst login")
    answer = saferoute_here(
        "migrate",
        SAFEROUTE_DATABASE_HOSTS=f"127.0.0.1:{provider.superuser.port}",
        SAFEROUTE_ADMIN_PASSWORD=provider.superuser.password,
    )
    assert answer.returncode == 2
    assert "the role analyst was not created by Safe Route" in answer.stderr
    assert provider.run("select rolconfig from pg_roles where rolname = 'analyst'") == [(None,)]


def test_an_install_that_fails_halfway_leaves_nothing_behind(provider):
    """The admin is a member of `rds_superuser`, as on Amazon RDS, so the check of its rights
    passes.

    Here that role grants nothing, so creating PostGIS then fails.
    """
    provider.run("create role rds_superuser; grant rds_superuser to dba")
    provider.run("alter role dba createrole createdb; grant pg_monitor to dba with admin option")
    before = provider.outside()
    answer = provider.install()
    assert answer.returncode == 2
    [line] = answer.stderr.splitlines()
    assert 'permission denied to create extension "postgis"' in line
    assert provider.outside() == before
    assert not provider.file.exists()
