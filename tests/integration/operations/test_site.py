"""`saferoute site` names the service in every message, stores a safe logo, and limits sign-ups."""

from collections.abc import Callable, Iterator
from io import BytesIO
from pathlib import Path
from subprocess import CompletedProcess

import psycopg
import pytest
from PIL import Image, PngImagePlugin

from ops.shared import maintenance
from tests.support.command import saferoute_here
from tests.support.maintenance import maintenance_of
from tests.support.restores import PEOPLE, SOS, World
from worker.channels.texts import message

Site = Callable[..., CompletedProcess[str]]
NAME = "St. Mary's <Night> & Day 1"
ALL_TEXTS = """
select string_agg(core.message_text(template, channel, language, null, '112')::text, '')
from core.message_templates
"""
SCRIPT = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'


@pytest.fixture
def site(db: psycopg.Connection, tmp_path: Path) -> Iterator[Site]:
    with maintenance_of(db, tmp_path):
        yield lambda *words: saferoute_here("site", *words)


def text(db: psycopg.Connection, template: str, channel: str = "sms", language: str = "en") -> str:
    query = "select core.message_text(%s, %s, %s, null, null, p_advice => %s)"
    advice = "do_not_call_walker" if template == "alert_sos" else None
    return db.execute(query, [template, channel, language, advice]).fetchone()[0]["body"]


def stored_logo(db: psycopg.Connection) -> tuple[bytes | None, ...]:
    return db.execute("select logo_64, logo_192, logo_512 from core.branding").fetchone()


def test_the_name_is_in_all_messages_and_the_installed_one_brings_the_texts_back(db, site) -> None:
    world = World(db)
    before = world.one(ALL_TEXTS)
    done = site("name", f" {NAME} ")
    assert (done.stdout.splitlines()[0], done.stderr) == (f"Name: {NAME}", "")
    named = world.one(ALL_TEXTS)
    assert "Safe Route" not in named
    assert "Safe-Route" not in named
    assert named.count(NAME) == before.count("Safe Route")
    assert "Ihr St.-Mary's-<Night>-&-Day-1-Code" in text(db, "sign_up", language="de")
    assert NAME in world.one("select tasks.message_template('arrived', 'sms', 'hi')")["body"]
    site("name", "Safe Route")
    assert world.one(ALL_TEXTS) == before


def test_an_sos_and_the_consent_have_the_name_and_people_keep_theirs(db, site) -> None:
    site("name", NAME)
    world = World(db)
    world.one(PEOPLE)
    db.execute("update core.contacts set from_name = 'Safe Route'")
    world.zoe(SOS)
    world.sent()
    claim = world.one("select tests.last_message('+442079460123')")
    sms = message(claim["text"], claim["parameters"], "sms", "en")[1]
    assert sms.startswith(f"{NAME}: Safe Route is asking for help.")
    assert text(db, "alert_sos").startswith(f"{NAME}: {{from_name}} is asking for help. Do NOT")
    statement = world.one("select core.invitation_summary(c) from core.contacts as c")["statement"]
    assert statement.startswith("Safe Route asks to name you")
    assert f"{NAME} alerts you" in statement


def test_a_name_in_another_script_warns_and_is_counted_at_its_price(db, site) -> None:
    parts = "select core.message_parts('sms', 'sign_up', 'en', '{\"code\": \"123456\"}')"
    assert db.execute(parts).fetchone() == (1,)
    assert "twice as many parts" in site("name", "Ночной путь").stderr
    assert db.execute(parts).fetchone() == (2,)


def test_edited_templates_keep_their_words(db, site) -> None:
    edit = "update core.message_templates set body = %s where template = %s and channel = 'sms'"
    db.execute(edit, ["Campus: help {from_name} at {link}", "alert_sos"])
    db.execute(edit, ["Safe Route Oxford: {from_name} is home.", "arrived"])
    db.execute(edit, ["Hello from Safe Route.", "test"])
    db.commit()
    assert "have another name, and keep it" in site("name", "Safe Route Oxford").stderr
    assert text(db, "alert_sos").startswith("Campus: help {from_name} at {link}")
    assert text(db, "arrived") == "Safe Route Oxford: {from_name} is home."
    assert text(db, "test") == "Hello from Safe Route Oxford."


def test_bad_input_gets_one_line_and_changes_nothing(db, site, tmp_path: Path) -> None:
    picture = tmp_path / "logo.png"
    Image.effect_noise((300, 300), 50).save(picture)
    site("logo", picture)
    site("sign-ups", "limited", "example.edu")
    before = site("show").stdout, stored_logo(db)
    (tmp_path / "cut.png").write_bytes(picture.read_bytes()[:5000])
    (tmp_path / "script.png").write_text(SCRIPT)
    for name, size in {"small": (32, 32), "thin": (900, 2), "huge": (7000, 7000)}.items():
        Image.new("1", size).save(tmp_path / f"{name}.png")
    names = (" ", "x" * 31, "a\nBcc: b", "{link}", "=?utf-8?q?a?=", "a\u202eb", "a\udcff")
    for words in (
        *(("name", name) for name in names),
        *(
            ("logo", tmp_path / f"{name}.png")
            for name in ("cut", "script", "small", "thin", "huge")
        ),
        ("logo",),
        ("logo", picture, "--remove"),
        ("sign-ups", "limited"),
        ("sign-ups", "open", "example.edu"),
        *(("sign-ups", "limited", "a.org", bad) for bad in ("edu", "*.a.org", "a.org,b.org", "")),
    ):
        done = site(*words)
        assert (done.returncode, done.stderr.count("\n")) == (2, 1), (words, done.stderr)
        assert "nothing was changed" in done.stderr
    assert (site("show").stdout, stored_logo(db)) == before


@pytest.mark.parametrize(("ink", "margin"), [("navy", (255, 255, 255)), ("white", (20, 32, 43))])
def test_a_logo_keeps_only_its_pixels_and_stays_visible(db, site, tmp_path, ink, margin) -> None:
    picture, notes = Image.new("RGBA", (600, 300)), PngImagePlugin.PngInfo()
    picture.paste(ink, (100, 50, 500, 250))
    notes.add_text("Comment", SCRIPT)
    picture.save(tmp_path / "logo.png", pnginfo=notes)
    assert "Logo: your own" in site("logo", tmp_path / "logo.png").stdout
    for size, content in zip((64, 192, 512), stored_logo(db), strict=True):
        assert b"script" not in content
        icon = Image.open(BytesIO(content)).convert("RGB")
        assert icon.size == (size, size)
        assert icon.getpixel((0, 0)) == margin != icon.getpixel((size // 2, size // 2))
    site("logo", "--remove")
    assert stored_logo(db) == (None, None, None)


def test_domains_are_stored_as_addresses_have_them(site) -> None:
    done = site("sign-ups", "limited", "@Example.EDU", "xn--mnchen-3ya.de", "example.edu")
    assert "Sign-ups: limited to example.edu, münchen.de\n" in done.stdout


def test_a_restore_to_an_earlier_moment_keeps_all_three(db, site, tmp_path: Path) -> None:
    world = World(db)
    moment = world.one("select clock_timestamp()")
    Image.effect_noise((300, 300), 50).save(tmp_path / "logo.png")
    site("name", NAME)
    site("logo", tmp_path / "logo.png")
    chosen = site("sign-ups", "limited", "example.edu").stdout, stored_logo(db)
    with maintenance.connect() as owner:
        [(world.kept,)] = owner.execute("select tests.saved_changes(%s)", [moment])
    db.execute("truncate core.branding, core.sign_ups, core.decisions")
    db.execute("insert into core.branding default values")
    db.execute("insert into core.sign_ups default values")
    world.carry_over()
    db.commit()
    assert (site("show").stdout, stored_logo(db)) == chosen
