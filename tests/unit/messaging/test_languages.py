"""Every folder of `languages/` is complete, and a mistake in one is reported with file and key."""

import shutil
from pathlib import Path

import pytest

from common.languages import FOLDER, read
from ops.database.schema.language_rows import scripts
from ops.shared.errors import OperatorError

YES, HARMLESS, STOP = '"safe and sound"', '"police station"', '"optout"'


@pytest.fixture
def italian(tmp_path: Path) -> Path:
    """A copy of the English folder, beside the English and Spanish ones."""
    for source, code in (("en", "en"), ("es", "es"), ("en", "it")):
        shutil.copytree(FOLDER / source, tmp_path / code)
    return tmp_path / "it"


def test_every_language_is_complete() -> None:
    assert scripts(FOLDER)
    for file in (FOLDER / "en").iterdir():
        assert set(read(file.stem)) >= {"en", "es", "fr", "de", "pt", "hi"}


@pytest.mark.parametrize(
    ("name", "old", "new", "error"),
    [
        ("pages", "\nretry =", "\n# retry =", "shared.retry is missing"),
        ("pages", "[shared]\n", "[shared]\nx = 1\n", "shared.x is unknown"),
        ("pages", '"Try again"', '" "', "shared.retry is empty"),
        ("pages", '"Try again"', "Try again", "at line 4"),
        ("analyses", "{metres}", "{metri}", "isolated has the unknown placeholder {metri}"),
        ("messages", r"{position}\n{link}", "{position}", "alarm.sms.body lacks .* {link}"),
        ("messages", 'request = "Reply OK if', 'request = "Say OK if', "one_way.help.request"),
        ("guidance", "in %s, %s", "in %s", "instructions.ahead lacks"),
        ("guidance", "%s feet", "%s % feet", "instructions.feet has the unknown placeholder %"),
        ("language", '"May", ', "", "months must list 12"),
        ("language", "= true", '= "yes"', "is_gsm must be true or false"),
        ("language", "At {time}", "At {time}}", "phrases.said has the unknown"),
        ("language", '{half}"', '{second}"', "spoken.time has the unknown"),
        ("replies", YES, "1", "ok.walker must list only texts"),
        ("replies", '"mayday"', '"!"', "help.walker .* has no words"),
        ("replies", YES, '"SÓCORRO!"', "socorro.*es/replies.toml.*ok.walker"),
        ("replies", YES, '"tutto auxilio bene"', "auxilio.*ok.walker"),
        ("replies", '"will do"', '"ayuda"', "ayuda.*coming.contact"),
        ("replies", '"mayday"', '"vale"', "help.walker.*ok.anybody"),
        ("replies", '"will do"', '"will (do"', "brackets of .* do not match"),
        ("replies", HARMLESS, '"miedo"', "tengo miedo.*harmless.walker"),
        ("replies", STOP, '"ayuda"', "help.walker.*stop"),
        ("replies", STOP, '"vale"', "ok.anybody.*stop"),
    ],
)
def test_a_mistake_is_reported(italian: Path, name: str, old: str, new: str, error: str) -> None:
    file = italian / f"{name}.toml"
    file.write_text(file.read_text().replace(old, new))
    with pytest.raises(OperatorError, match=error) as raised:
        scripts(italian.parent)
    assert f"languages/it/{name}.toml" in str(raised.value)


def test_a_wrong_encoding_a_missing_file_and_a_wrong_code_are_reported(italian: Path) -> None:
    (italian / "guidance.toml").write_text('why = "perché"', encoding="latin-1")
    with pytest.raises(OperatorError, match=r"it/guidance\.toml: line 1 .* save it as UTF-8"):
        scripts(italian.parent)
    (italian / "guidance.toml").unlink()
    with pytest.raises(OperatorError, match="Cannot read languages/it/guidance"):
        scripts(italian.parent)
    italian.rename(italian.with_name("it-CH"))
    with pytest.raises(OperatorError, match="Rename languages/it-CH"):
        scripts(italian.parent)
