"""A bad setting stops no alarm at an unattended start, and switches no protection off."""

from pathlib import Path

import pytest

from common.providers import providers_file
from common.providers.senders import senders
from common.settings import Settings, faults, settings
from ops.deployment.checklist import configuration
from ops.deployment.local import choices, environment
from ops.deployment.local.profile import open_profile
from ops.shared import settings_file
from ops.shared.errors import OperatorError
from ops.shared.trial import is_trial

SLIPS = (
    "SAFEROUTE_OPERATOR_EMAIL='hunter2.example.org'",
    "SAFEROUTE_MAP_STYLE_URL='https://hunter2.example/style.json",
    'export SAFEROUTE_MAIL_FROM="hunter2',
    "SAFEROUTE_OIDC_ISSUERS='[{hunter2}]'",
    'SAFEROUTE_OIDC_ISSUERS=\'[\n  {"issuer": "hunter2"}\n]',
    "SAFEROUTE_BACKUP_DAYS=hunter2",
    "saferoute_ai_timeout=0",
    "SAFEROUTE_TERMS_URL=",
    "SAFEROUTE_SMTP_URL=${HUNTER2}",
    "SAFEROUTE_SMTP_URL=smpt://ops:hunter2@mail.example",
    "SAFEROUTE_SMTP_URL=smtps://mail.example:hunter2",
    "SAFEROUTE_MAIL_FROM=hunter2",
    "SAFEROUTE_NTFY_URL=hunter2.example",
    "SAFEROUTE_TWILIO_URL=htps://hunter2.example",
    "SAFEROUTE_GOOGLE_ROUTES_URL=hunter2.example",
    "ask hunter2 about SAFEROUTE_TLS_CA",
)
TOKEN = "SAFEROUTE_TWILIO_AUTH_TOKEN='hunter2'\n"
MAIL = '[[email]]\nname = "{}"\nurl = "{}://mail.example"\nmail_from = "a@example.org"\n'


def save(file: Path, text: str) -> None:
    file.parent.mkdir(exist_ok=True)
    file.write_text(text)
    settings.cache_clear()


def start(file: Path, text: str = "") -> str:
    """Set an installation up as a successful start does, and return the text of its settings."""
    save(file, text)
    open_profile()
    environment.remember(file)
    return file.read_text()


@pytest.mark.parametrize("slip", SLIPS)
def test_after_a_reboot_a_slip_costs_nothing_else_and_is_reported(file, capsys, slip):
    good = start(file)
    before = open_profile(), settings()
    faults.last_good(file).unlink()
    save(file, f"{slip}\n{good}")

    assert open_profile(must_start=True).gateway == before[0].gateway
    assert dict(settings()) | {"ai_provider": "stand-in"} == dict(before[1])
    assert file.read_text() == f"{slip}\n{good}"

    assert settings_file.show_faults()
    problems = [text for level, text in configuration.unknown(settings()) if level == "problem"]
    for said in (capsys.readouterr().out, problems[0]):
        assert "Until you correct it" in said
        assert "hunter2" not in said.replace(str(file), "").lower()
    with pytest.raises(OperatorError):
        choices.apply(choices.Choices())
    assert file.read_text() == f"{slip}\n{good}"


def test_any_line_that_loses_its_quote_keeps_its_value(file):
    good = start(file, "SAFEROUTE_TWILIO_AUTH_TOKEN='a'\nSAFEROUTE_DATABASE_SSLMODE='require'\n")
    before = environment.read(file), dict(settings())
    for line in good.splitlines():
        save(file, broken := good.replace(line, line[:-1]))
        open_profile(must_start=True)
        environment.remember(file)
        assert (environment.read(file), dict(settings())) == before
        assert [fault.is_kept for fault in settings().faults] == [True]
        assert file.read_text() == broken


def test_an_invalid_value_keeps_the_earlier_one(file):
    good = start(file, "SAFEROUTE_TWILIO_NUMBER='+15005550006'\n")
    save(file, good.replace("+15005550006", "+1 500 555 0007"))
    assert settings().twilio_number == "+15005550006"
    assert faults.last_good(file).stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(
    "line",
    [
        "SAFEROUTE_TWILIO_AUTH_TOKN='hunter2'",
        "SAFEROUTE_TWILIO_AUTH_TOKN='another'",
        "SAFEROUTE_TWILIO_AUTH_TOKN='hunter2",
        "SAFEROUT_TWILIO_AUTH_TOKEN='another'",
        "TWILIO_AUTH_TOKEN='another'",
        "SAFEROUTE_TWILIO_KEY='hunter2'",
        "SAFEROUTE_TWILIO_AUTH_TOKENhunter2hunter2hunter2=",
    ],
)
def test_a_mistyped_name_keeps_the_earlier_value(file, capsys, line):
    good = start(file, TOKEN)
    save(file, broken := good.replace(TOKEN, f"{line}\n"))
    open_profile(must_start=True)
    environment.remember(file)
    assert settings().twilio_auth_token.get_secret_value() == "hunter2"
    assert file.read_text() == broken

    assert settings_file.show_faults()
    said = capsys.readouterr().out.replace(str(file), "")
    assert f"Line {broken.splitlines().index(line) + 1} of" in said
    assert "SAFEROUTE_TWILIO_AUTH_TOKEN keeps the value" in said
    assert "hunter2" not in said.lower()
    with pytest.raises(OperatorError):
        choices.apply(choices.Choices())


@pytest.mark.parametrize(
    "line",
    [
        "",
        f"# {TOKEN}",
        "SAFEROUTE_TELEGRAM_BOT_TOKEN='hunter2'",
        "SAFEROUTE_ACME_CA='hunter2'",
        "PGBACKREST_REPO1_S3_TOKEN='hunter2'",
        "SAFEROUTE_OUR_NOTE='Twilio is off'",
    ],
)
def test_a_setting_can_be_removed_on_purpose(file, line):
    save(file, start(file, TOKEN).replace(TOKEN, f"{line}\n"))
    assert (settings().twilio_auth_token, settings().faults) == (None, ())


def test_an_unknown_name_is_no_fault_if_it_replaces_nothing(file):
    similar = "SAFEROUTE_TWILIO_AUTH_TOKEN_2='spare'\n"
    save(file, start(file, TOKEN) + similar)
    assert not settings().faults
    save(file, start(file, file.read_text()).replace(TOKEN, ""))
    assert (settings().twilio_auth_token, settings().faults) == (None, ())


@pytest.mark.parametrize("name", ["BACKUP_TO", "ANALYST_ADDRESS", "API_PORT"])
def test_an_invalid_place_leaves_the_servers_as_they_were(file, name):
    good = start(file, "SAFEROUTE_BACKUP_TO='/mnt/backups'\n")
    before = open_profile()
    save(file, f"{good}SAFEROUTE_{name}=99999\n")
    after = open_profile(must_start=True)
    assert (after.destination, after.analysts) == (before.destination, before.analysts)
    assert after.gateway == before.gateway


def test_a_secret_that_seems_to_be_missing_is_not_made_again(file):
    broken = start(file).replace("SESSION_SECRET='", "SESSION_SECRET'")
    faults.last_good(file).unlink()
    save(file, broken)
    open_profile(must_start=True)
    assert (file.read_text(), settings().session_secret) == (broken, None)


def test_no_installation_is_created_with_a_bad_setting(file):
    save(file, SLIPS[0])
    with pytest.raises(OperatorError, match="SAFEROUTE_OPERATOR_EMAIL: write one address"):
        open_profile(must_start=True)
    assert file.read_text() == SLIPS[0]


def test_a_bad_variable_of_the_environment_is_ignored_too(file, monkeypatch):
    monkeypatch.setenv("SAFEROUTE_TWILIO_PER_SECOND", "many")
    assert settings().twilio_per_second == Settings.model_fields["twilio_per_second"].default
    assert [fault.name for fault in settings().faults] == ["twilio_per_second"]


@pytest.mark.parametrize(
    "slip",
    [
        "SAFEROUTE_TLS_CA='/etc/ca.pem",
        "SAFEROUTE_DATABASE_SSLMODE='verify'",
        "SAFEROUTE_JWT_AUDIENCE: walks",
        "SAFEROUTE_REDIS_URL='rediss:/cache.example'",
        "SAFEROUTE_MAIL_FROM='a'SAFEROUTE_TLS_CA='/etc/ca.pem'",
        "SAFEROUTE_TLS_CA='/etc/ca.pem'\nSAFEROUTE_BROKER_URL='redis://queue.example'",
    ],
)
def test_nothing_starts_without_a_protection(file, capsys, slip):
    save(file, slip)
    with pytest.raises(SystemExit, match="2"):
        settings()
    assert capsys.readouterr().err.startswith("saferoute: ")


def test_nothing_goes_to_a_provider_that_the_operator_did_not_choose(file):
    save(file, "SAFEROUTE_AI_PROVIDER=openai\nSAFEROUTE_AI_URL=localhost:11434\n")
    assert settings().ai_provider is None


def test_a_bad_address_does_not_open_the_playground(file):
    good = start(file)
    assert is_trial(settings())
    save(file, f"{good}SAFEROUTE_PUBLIC_URL='walks.example'\n")
    assert "playground" not in open_profile(must_start=True).programs


def test_a_public_server_still_drops_its_development_settings(file):
    good = start(file, "SAFEROUTE_HTTPS=proxy\nSAFEROUTE_PUBLIC_URL=https://walks.example\n")
    save(file, f"{SLIPS[1]}\nSAFEROUTE_LOOPBACK_ENDPOINTS=true\n{good}")
    open_profile(must_start=True)
    assert not settings().loopback_endpoints
    assert file.read_text() == f"{SLIPS[1]}\n{good}"


def test_backups_are_not_expired_by_a_guess(file):
    save(file, "SAFEROUTE_BACKUP_DAYS='90 days'")
    with pytest.raises(OperatorError, match="SAFEROUTE_BACKUP_DAYS"):
        settings_file.refuse_unsafe_maintenance()


def test_a_mistake_in_the_providers_file_leaves_the_providers(file, tmp_path):
    def mail_servers(text: str) -> list[str]:
        path = tmp_path / f"{len(text)}.toml"  # A process reads each file only once.
        path.write_text(text)
        values = Settings(providers_file=path)
        assert providers_file.all_faults(values)
        return [each.provider for each in senders(values, "email")]

    assert mail_servers(MAIL.format("bad", "http") + MAIL.format("valid", "smtps")) == ["valid"]
    (tmp_path / "good.toml").write_text(MAIL.format("earlier", "smtps"))
    start(file, f"SAFEROUTE_PROVIDERS_FILE={tmp_path}/good.toml\n")
    assert mail_servers("[[email") == ["earlier"]
