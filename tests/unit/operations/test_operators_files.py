"""A slip in a file that an operator writes is named, and the editor's habits do no harm."""

import codecs

import pytest
from dotenv import dotenv_values

from common.providers.providers_file import problem, providers_file
from common.settings import Settings, faults, settings
from common.settings.file import SettingsFileError
from common.system.paths import REPOSITORY
from ops.deployment.ha import inventory
from ops.deployment.install import configuration
from ops.deployment.local import environment
from ops.servers import private
from ops.shared.errors import OperatorError

EDITORS = {
    "byte order mark": lambda text: text.encode("utf-8-sig"),
    "Windows line ends": lambda text: text.replace("\n", "\r\n").encode(),
    "comments in Windows-1252": lambda text: b"# G\xe9rard\x85\n" + text.encode() + b"# \xe9",
    "comment in Shift JIS": lambda text: "# 表\n".encode("shift-jis") + text.encode(),
    "UTF-16": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "two files joined": lambda text: b"# First\n" + text.encode("utf-8-sig"),
}
PROVIDERS = """[[email]]
name = "spare"
url = "smtps://mail.example:465"
mail_from = "Zoë <a@example.org>"
"""


@pytest.fixture(params=EDITORS)
def saved(request):
    return EDITORS[request.param]


@pytest.fixture
def file(tmp_path, monkeypatch):
    path = tmp_path / "saferoute.env"
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", str(path))
    settings.cache_clear()
    yield path
    settings.cache_clear()


@pytest.mark.parametrize(
    "slip",
    [
        b"SAFEROUTE_MAIL_FROM='secret",
        b'SAFEROUTE_MAIL_FROM="secret',
        b"SAFEROUTE_MAIL_FROM='secret\nSAFEROUTE_DATABASE='#1'",
        b"SAFEROUTE_MAIL_FROM='secret\nexport SAFEROUTE_DATABASE=walks'",
        b"SAFEROUTE_MAIL_FROM='secret\n# For the walkers'",
        b"SAFEROUTE_MAIL_FROM='secret's'",
        b"SAFEROUTE_MAIL_FROM='secret'SAFEROUTE_DATABASE='walks'",
        b"SAFEROUTE_WORKER_PASSWORD'secret'",
        b"SAFEROUTE_WORKER_PASSWORD'secret=='",
        b"SAFEROUTE_WORKER_PASSWORD: secret",
        b"SAFEROUTE_WORKER_PASSWORD=secret'",
        b'SAFEROUTE_WORKER_PASSWORD=secret" # new',
        b"secret",
        b"SAFEROUTE_WORKER_PASSWORD='secret\xe9'",
        b'SAFEROUTE_WORKER_PASSWORD="secret${NOT_SET_ANYWHERE}"',
    ],
)
def test_a_slip_is_named_by_its_line_and_nothing_is_written(file, slip):
    text = b"# Ours\r\nA='1'\n\n\n" + slip + b"\nSAFEROUTE_OWNER_PASSWORD='secret'\n"
    file.write_bytes(text)
    with pytest.raises(OperatorError) as by_stack:
        environment.settle(file)
    with pytest.raises(SettingsFileError) as by_install:
        configuration.write(file, {"database": "walks"})
    by_process = faults.read(Settings, file).faults[0]
    for said in (str(by_stack.value), str(by_install.value), str(by_process)):
        assert f"Line 5 of {file}" in said
        assert "secret" not in said.replace(str(file), "")
    assert file.read_bytes() == text


@pytest.mark.parametrize("value", ["a${b}c", "${HOME}", "$a #b", 'a"b', "a\\nb", " é\u2028 "])
def test_a_value_in_single_quotes_arrives_unchanged(file, value):
    file.write_text(f"export SAFEROUTE_OWNER_PASSWORD = '{value}' # Ours\n")
    assert settings().owner_password.get_secret_value() == value


@pytest.mark.parametrize("value", ["a${b}c", "it's", "a\\\\b\\", "a\"b'c"])
def test_what_we_write_is_read_back(file, value):
    environment.write(file, {"SAFEROUTE_OWNER_PASSWORD": value})
    configuration.write(file, {"worker_password": value})
    assert list(environment.read(file).values()) == [value, value]


def test_a_correct_file_gives_the_values_that_it_always_gave(file, monkeypatch):
    monkeypatch.setenv("OUTSIDE", "/srv")
    file.write_text(
        "A=1\nexport B = two words # why\nC=\nD=a#b\nE=O'Brien\nA=2\n'F'=\"a\\tb\\\"\"\n"
        'G=${OUTSIDE}/keys\nH="${A}${MISSING:-x}${MISSING:-}$A"\n;I=off\n'
        "J='[\n  {\"a\": 1}\n]'\nK='it\\'s \\\\'\nsaferoute_database=walks"
    )
    assert environment.read(file) == dotenv_values(file)
    assert settings().database == "walks"


def test_the_environment_overrides_the_file(file, monkeypatch):
    file.write_text("SAFEROUTE_DATABASE=file\nSAFEROUTE_API_PORT=1\n")
    monkeypatch.setenv("SAFEROUTE_DATABASE", "environment")
    assert (settings().database, settings().api_port) == ("environment", 1)


def test_the_settings_file_from_any_editor(file, saved):
    file.write_bytes(saved(f"SAFEROUTE_DATABASE=wälks\nSAFEROUTE_SERVERS='{file.parent}'\n"))
    file.chmod(0o600)
    assert settings().database == "wälks"
    configuration.write(file, {"owner_password": "kept"})
    found = environment.settle(file)
    assert (found["SAFEROUTE_DATABASE"], found["SAFEROUTE_OWNER_PASSWORD"]) == ("wälks", "kept")


def test_the_providers_file_from_any_editor(tmp_path, saved):
    (path := tmp_path / "providers.toml").write_bytes(saved(PROVIDERS))
    [server] = providers_file(Settings(providers_file=path)).email
    assert server.mail_from == "Zoë <a@example.org>"


def test_a_providers_value_in_another_encoding_is_refused(tmp_path):
    (path := tmp_path / "providers.toml").write_text(PROVIDERS, "windows-1252")
    assert "line 4 is in another encoding" in problem(Settings(providers_file=path))


def test_the_inventory_from_any_editor(tmp_path, saved):
    example = REPOSITORY / "deploy/ha/inventory.toml"
    (path := tmp_path / "inventory.toml").write_bytes(saved(example.read_text()))
    assert inventory.read(path) == inventory.read(example)


def test_a_servers_own_settings_lose_only_their_byte_order_mark(tmp_path):
    text = b"# G\xe9rard\nwork_mem = 8MB\n"
    (path := tmp_path / "own.conf").write_bytes(codecs.BOM_UTF8 + text)
    private.create(path, "# New\n", "postgres")
    assert path.read_bytes() == text
