"""Copying a folder of `languages/` and migrating is enough to add a language."""

import json
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import psycopg

from common import languages
from common.system.paths import REPOSITORY
from ops.database.schema.language_rows import scripts
from ops.database.schema.reply_conflicts import words
from tests.support.postgres import conninfo

ITALIAN = {
    '"English"': '"Italiano"',
    "is asking for help.": "chiede aiuto.",
    "position not known": "posizione ignota",
    '"omw"': '"sto arrivando"',
    '"mayday"': '"aiuto"',
    '"optout"': '"Basta"',
    "head %2$s on": "vai verso %2$s su",
    "Try again": "Riprova",
}
MIGRATE = """
from ops.database.schema import migrations, upgrade
for _ in range(2):
    print(len(list(upgrade.bring_up_to_date(sys.argv[1], migrations.known()))))
"""
RENDER = """
from api.endpoints.pages.console import pages
from worker.channels.texts import rendered, shown
claim = json.loads(sys.argv[1])
print(rendered(claim["text"]["body"], shown(claim["parameters"], claim["language"])))
page = next(route for route in pages() if route.path == "/settings")
print(asyncio.run(page.endpoint(None)).body.decode())
"""
GUIDANCE = """
api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), '2020-06-01 23:30+01',
    guidance => '{"language": "zz"}')::text
from tests.town_point(10, 0) as f, tests.town_point(590, 0) as t
"""
NUMBER = "+442079460123"


def test_a_copied_folder_is_a_working_language(db: psycopg.Connection, tmp_path: Path) -> None:
    def select(query: str, *values: object) -> Any:
        return db.execute(f"select {query}", values).fetchone()[0]

    def run(script: str, argument: str) -> str:
        command = [sys.executable, "-c", f"import asyncio, json, sys{script}", argument]
        return subprocess.check_output(command, cwd=tmp_path, text=True)

    # The code looks for its data files beside the package `common`.
    for name in ("common", "languages"):
        shutil.copytree(REPOSITORY / name, tmp_path / name)
    for name in ("pyproject.toml", "sql", "migrations", "web"):
        (tmp_path / name).symlink_to(REPOSITORY / name)
    for file in shutil.copytree(languages.FOLDER / "en", tmp_path / "languages/zz").iterdir():
        for english, italian in ITALIAN.items():
            file.write_text(file.read_text().replace(english, italian))
    db.execute("update core.message_templates set body = 'Ours' where template = 'test'")
    db.execute("update core.installed_files set digest = '' where path like '%/en/messages.toml'")
    db.commit()

    assert run(MIGRATE, conninfo(db)).split() == ["1", "0"]

    assert select("core.message_template('test', 'sms', 'en')")["body"] == "Ours"
    select("tests.add_streets()")
    assert "Vai verso east su High Street" in select(GUIDANCE)
    select("tests.zoe()")
    select("api.add_contact(gen_random_uuid(), 'Kim', 'sms', %s, 'Zoë', language => 'zz')", NUMBER)
    select("api.accept_contact(split_part(tests.sent(%s) ->> 'link', '#', 2))", NUMBER)
    select("api.raise_sos()")
    db.execute("reset role")
    select("tests.work()")
    claim = select("claim from tests.claims where claim ->> 'channel' = 'sms'")
    output = run(RENDER, json.dumps(claim))
    for text in ("Zoë chiede aiuto.", "posizione ignota", 'lang="zz">Italiano<', "Riprova"):
        assert text in output
    reply = "tasks.note_reply('twilio', %s, %s)"
    assert select(reply, NUMBER, "Sto arrivando!")["result"] == "acknowledged"
    assert select("core.reply_meaning('OK aiuto', 'walker')") == "help"
    select(reply, NUMBER, "BASTA")
    assert select("state from core.contacts") == "withdrawn"


def test_the_conflict_check_normalises_replies_as_sql_does(db: psycopg.Connection) -> None:
    rows = db.execute(
        "select p, core.reply_key(p)"
        " from unnest(array(select phrase from core.reply_phrases) || %s::text[]) as p",
        [["¡HEEELP!", "I’m O.K.👍🏽", "ＯＫ? ठीक।"]],
    )
    assert not [(text, normal) for text, normal in rows if words(text) != normal]


def test_a_corrected_reply_loses_its_old_meaning(db: psycopg.Connection, tmp_path: Path) -> None:
    db.execute("insert into core.reply_phrases values ('nostro', 'zz', 'yes', 'anybody')")
    for number, changes in enumerate(
        (
            {'"yes please"': '"soccorso", "yes please"', '"optout"': '"Basta"'},
            {'"mayday"': '"soccorso"', '"yes please"': '"bene"'},
        )
    ):
        folder = shutil.copytree(languages.FOLDER, tmp_path / str(number))
        file = shutil.copytree(folder / "en", folder / "zz") / "replies.toml"
        for old, new in changes.items():
            assert old in file.read_text()
            file.write_text(file.read_text().replace(old, new))
        db.execute(scripts(folder)[file])
    meanings = """select core.reply_meaning(w, 'walker')
        from unnest('{soccorso,yes please,nostro}'::text[]) as w"""
    assert db.execute(meanings).fetchall() == [("help",), ("ok",), ("yes",)]
    assert not db.execute("select from core.opt_out_words where word = 'basta'").fetchall()
