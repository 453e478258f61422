"""The manual's repairs, and the restore of a database whose provider makes the copy."""

import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from types import SimpleNamespace

import psycopg
import pytest
from psycopg.conninfo import make_conninfo

from common.settings import settings
from common.system.paths import REPOSITORY
from ops.database.backups import beside
from tests.migration.dump import schema_text
from tests.support import people
from tests.support.command import saferoute_here
from tests.support.restores import HOOK, PEOPLE, SOS, World
from tests.support.upkeep import owners_environment

MANUAL = (REPOSITORY / "docs/how-to/back-up-and-restore.md").read_text()
DELETE, UPDATE, DROP = re.findall(r"(?m)^\| `(.+?)` \| `saferoute (repair .+?)` \|", MANUAL)
CONTACTS = "select array_agg(concat_ws(' ', name, address, state) order by name) from core.contacts"


@pytest.fixture(scope="module", autouse=True)
def _moment(shared_database):
    with psycopg.connect(shared_database) as db:
        people.account(db, people.BERT, "+442079460002")
        db.execute("update core.alerts set state = 'resolved', ended_at = now() - interval '1 day'")
        World(db).one(PEOPLE)
        World(db).zoe(HOOK)


@pytest.fixture
def world(own_db, monkeypatch):
    """The live database, in which people have decided things. Its template is the copy."""

    def copy():
        return SimpleNamespace(conninfo=make_conninfo(settings().owner_conninfo, dbname="shared"))

    monkeypatch.setattr(beside, "running", copy)
    found = World(own_db)
    found.run = partial(saferoute_here, **owners_environment(own_db))
    found.moment = found.one("select clock_timestamp()")
    found.one("select tests.reply('+442079460125', 'STOP')")
    found.zoe("api.add_contact(tests.id(4), 'New', 'email', 'new@mail.example', 'Zoe')")
    own_db.commit()
    return found


@pytest.mark.parametrize(("mistake", "command"), [DELETE, UPDATE, DROP])
def test_a_recipe_undoes_the_mistake_and_no_decision(world, mistake, command):
    db = world.db
    world.one("select ops.close_account(%s), ops.continue_deletions(null)", people.BERT)
    db.commit()
    contacts, schema = world.one(CONTACTS), mistake.startswith("drop") and schema_text(db)
    db.execute(mistake)
    db.commit()
    tried = world.run(*command.split()[:-1])
    assert "Nothing was changed" in tried.stdout, tried.stderr
    assert "Repaired" in world.run(*command.split()).stdout
    assert world.one(CONTACTS) == contacts
    assert world.one("select array_agg(url) from core.notification_endpoints") == [
        "https://hooks.example/a"
    ]
    assert world.one("select count(*) from core.user_data where relation::text = 'core.contacts'")
    assert not schema or schema_text(db) == schema
    world.zoe(SOS)
    assert "23 alert_sos" in world.sent()


def test_no_sos_fails_during_a_repair_and_the_contacts_are_told(world):
    world.db.execute("delete from core.contacts")
    world.zoe(SOS)
    world.db.commit()
    with ThreadPoolExecutor() as pool:
        repair = pool.submit(world.run, "repair", "core.contacts", "--yes")
        while not repair.done():
            world.zoe("api.raise_sos()")
            world.db.commit()
    assert repair.result().returncode == 0, repair.result().stderr
    assert {"23", "ben"} <= {each.split()[0] for each in world.sent() if "alert" in each}
    assert world.one("select api.decline_contact(tests.sent_token('ben@mail.example'))")


def test_a_repair_refuses_what_it_cannot_do_safely(world):
    world.db.execute("alter table core.trackers drop name cascade; truncate core.decisions")
    world.db.commit()
    for words, reason in (
        ("contact", "no table core.contact."),
        ("contacts --column adress", "no column adress"),
        ("trackers", "cannot recreate the column name"),
        ("contacts --yes", "Erased people may come back"),
    ):
        done = world.run("repair", *words.split())
        assert (done.returncode, reason in done.stderr) == (2, True), done.stderr


def test_changes_are_saved_shown_and_applied_to_another_database(world, primary, tmp_path):
    run = partial(world.run, "restore", SAFEROUTE_OWN_SERVERS="true")
    world.zoe(SOS)
    contacts = world.one(CONTACTS)
    world.db.execute("drop table core.contacts, core.geofences cascade")
    world.db.commit()
    plan = run("--to", world.moment, "--save", file := tmp_path / "kept").stdout
    assert re.search(r"\n *contacts +1\n", plan)
    assert "core.geofences cannot be read" in plan
    assert file.stat().st_mode & 0o077 == 0
    (cut := tmp_path / "cut").write_text("".join(file.read_text().splitlines(True)[:-2]))
    run("--to", world.moment, "--save", lost := tmp_path / "lost", SAFEROUTE_DATABASE="gone")

    where = primary.conninfo("again")
    with primary.copy("shared", "again"), closing(psycopg.connect(where, autocommit=True)) as db:
        restored, apply = World(db), partial(run, "--apply", SAFEROUTE_DATABASE="again")
        alerts = "select count(*) from core.alerts where user_id = tests.walker()"
        assert "not a whole file" in apply(cut).stderr
        assert "not alarm." in apply(file, "--without", "alarm").stderr
        assert (apply(lost).returncode, apply(lost, stdin="y\n").returncode) == (2, 0)
        assert apply(file, "--without", "alarms").returncode == 0
        assert (restored.one(CONTACTS), restored.one(alerts)) == (contacts, 0)
        assert apply(file).returncode == 0
        assert restored.one(alerts) == 1
