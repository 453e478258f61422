"""The parts of `saferoute check` that read settings, failed messages and Redis."""

import json
import re
import socket
import subprocess
import threading
from pathlib import Path

import psycopg
import pytest

from common.settings import Settings
from common.system.findings import Finding
from common.system.paths import REPOSITORY
from ops.deployment.checklist import capacity, configuration, runner
from tests.fixtures.stand_ins import StandIns
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.source_files import source_files

MESSAGE = """
insert into core.outbound_messages (
    message_id, channel, address, prefix, template, language, cost, not_after, status, error,
    sent_at
) values (
    gen_random_uuid(), 'email', %(to)s, '@example.org', 'code', 'en', 0, now(), %(status)s,
    %(error)s, case when %(status)s = 'sent' then now() end
)
"""


def test_a_misspelt_setting_is_named_with_the_nearest_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "settings").write_text("SAFEROUTE_BACKUP_DAY=3\nSAFEROUTE_HTTPS=acme\n")
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", str(tmp_path / "settings"))
    monkeypatch.setenv("SAFEROUTE_TWILLIO_NUMBER", "+15005550006")
    assert [
        re.findall(r"SAFEROUTE_(\w+)", text) for _, text in configuration.unknown(Settings())
    ] == [
        ["BACKUP_DAY", "BACKUP_DAYS"],
        ["TWILLIO_NUMBER", "TWILIO_NUMBER"],
    ]


def test_every_setting_that_the_code_names_is_known(monkeypatch: pytest.MonkeyPatch) -> None:
    folders = ("api", "common", "deploy", "ops", "routing", "worker")
    search = ["grep", "-IohwE", "SAFEROUTE_[A-Z_]*[A-Z]", *source_files(*folders)]
    for name in subprocess.check_output(search, cwd=REPOSITORY, text=True).split():
        monkeypatch.setenv(name, "/nonexistent")
    assert list(configuration.unknown(Settings.model_construct())) == [
        ("ok", "every SAFEROUTE_ name is a known setting")
    ]


def test_a_hung_or_broken_check_is_a_problem_and_hides_no_other() -> None:
    released, fine = threading.Event(), Finding("fine", "ok", "")
    every = {
        "hung": lambda _: [released.wait()],
        "broken": lambda _: [1 / 0],
        "fine": lambda _: [fine],
    }
    found = runner.run(every, Settings(), deadline_s=0.2)
    released.set()
    assert [each for (each,) in found.values()] == [
        Finding("hung", "problem", "cannot be checked: no result after 0.2 s"),
        Finding("broken", "problem", "cannot be checked: division by zero"),
        fine,
    ]


@pytest.mark.parametrize("link", ["pg_wal", "pg_tblspc/16384"])
def test_the_disks_of_wal_and_tablespaces_are_checked(link, tmp_path, monkeypatch) -> None:
    (tmp_path / "a/pgdata/pg_tblspc").mkdir(parents=True)
    (tmp_path / "a/pgdata" / link).symlink_to("/dev")  # It is a file system of its own everywhere.
    monkeypatch.setattr(capacity, "SYSTEM_STATE", tmp_path)
    assert any("the disk of /dev (" in each.text for each in capacity.disks(Settings()))


def test_a_missing_primary_is_named_once(own_db: psycopg.Connection) -> None:
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}
    own_db.execute(f'alter database "{own_db.info.dbname}" set default_transaction_read_only = on')
    own_db.commit()
    assert saferoute_here("check", **environment).stdout.count("the primary database is down") == 1


def test_failures_for_three_recipients_in_a_row_are_a_problem(own_db: psycopg.Connection) -> None:
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}

    def after(*recipients: str, error: str | None) -> tuple[str, str]:
        for name in recipients:
            status = "failed" if error else "sent"
            own_db.execute(MESSAGE, {"to": f"{name}@example.org", "status": status, "error": error})
        own_db.commit()
        printed = json.loads(saferoute_here("check", "--json", **environment).stdout)
        (found,) = (each for each in printed if each["subject"] == "messages")
        return found["level"], found["text"]

    assert after("ann", "bea", "cy", error="withheld because the warning is over")[0] == "ok"
    assert after("ann", "ann", "bea", error="smtp: 550") == (
        "warning",
        '3 of 3 messages by email failed in the last hour, most recently with "smtp: 550". '
        "Test its provider with `saferoute check`. A failure counts for an hour, even after a "
        "repair. (docs/how-to/message-providers.md)",
    )
    assert after("cy", error="smtp: 554")[0] == "problem"
    assert after("di", error=None)[0] == "warning"


def test_the_rates_of_senders_are_asked_for(own_db: psycopg.Connection) -> None:
    own_db.execute("""insert into ops.senders (channel, provider, per_second)
        values ('sms', 'twilio', 1), ('voice', 'twillio', 1)""")
    own_db.commit()
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}
    with StandIns() as stand_ins:
        printed = saferoute_here("check", "--json", **environment | stand_ins.settings).stdout
    found = [each for each in json.loads(printed) if each["subject"] == "senders"]
    assert [(each["level"], each["text"].partition(",")[0]) for each in found] == [
        ("ok", "twilio (sms) sends 1 a second"),
        ("warning", "ops.senders has limits for twillio (voice)"),
        ("warning", "the rate of twilio (voice) is unknown"),
    ]


def test_monitoring_repeats_a_slow_check_only_if_it_is_old_or_found_a_problem(
    own_db: psycopg.Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}
    monkeypatch.setattr(runner, "_AGAIN_S", 0)
    own_db.autocommit = True

    def levels() -> list[str]:
        assert saferoute_here("check", "--scheduled", **environment).returncode == 0
        query = "select state from ops.verdict(p_host => %s) where subject = 'schema'"
        return [state for (state,) in own_db.execute(query, [socket.gethostname()])]

    assert levels() == ["green"]
    own_db.execute("alter index core.alert_links_old rename to renamed")
    assert levels() == ["green"]
    own_db.execute("update core.readings set read_at = read_at - interval '61 minutes'")
    assert levels() == ["red"]
    own_db.execute("alter index core.renamed rename to alert_links_old")
    assert levels() == ["green"]


def test_a_sequence_near_its_end_is_reported_until_it_is_widened_as_the_manual_says(own_db) -> None:
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}

    def after(statements: str) -> str:
        own_db.execute(statements)
        own_db.commit()
        return " ".join(saferoute_here("check", **environment).stdout.split())

    own_db.execute("grant select on all sequences in schema tests to saferoute_owner")
    name = "public.visits_visit_id_seq"
    assert f"{name} cannot be read" in after("create table public.visits (visit_id serial)")
    said = after(f"grant select on {name} to saferoute_owner; select setval('{name}', 2100000000)")
    assert f"PROBLEM sequences {name}: 97.8 % are used" in said
    assert "ok transaction ids" in said
    manual = (REPOSITORY / "docs/how-to/watch-the-alarm.md").read_text()
    assert "ok sequences" in after(re.findall(r"```sql(.*?)```", manual, re.S)[0])


def test_check_asks_patroni_and_points_to_six_commands_that_exist(own_db) -> None:
    dead = str(free_port())
    cluster = {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{dead}", "SAFEROUTE_PATRONI_PORT": dead}
    said = saferoute_here("check", **owners_environment(own_db) | cluster).stdout
    assert "PROBLEM  failover" in said
    named = re.findall(r"^  saferoute (.+?)  ", said, re.M)
    assert [saferoute_here(*each.split(), "--help").returncode for each in named] == [0] * 6
