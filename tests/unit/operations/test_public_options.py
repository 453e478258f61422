"""A public server's options: one-line errors for invalid ones, and the resulting settings."""

from pathlib import Path

import pytest

from common.settings import settings
from ops.database.backups.destination import Destination
from ops.deployment.local import choices, environment, foreground, public
from ops.deployment.local.profile import open_profile
from ops.shared.errors import OperatorError
from tests.support.certificates import write_certificate
from tests.support.command import saferoute_here
from tests.support.ports import free_port

URL = "https://walks.example"


def refusal(file: Path, *options: object) -> str:
    done = saferoute_here("stack", "up", *options, SAFEROUTE_ENV_FILE=str(file))
    assert done.returncode == 2
    assert not file.parent.exists()
    (line,) = done.stderr.splitlines()
    return line


@pytest.mark.parametrize(
    "url",
    [
        *("walks.example", "http://walks.example", "https://", "https://walks.example/app"),
        *("https://walks.example:99999", "https://a b.example", "https://me@walks.example"),
        *("https://walks.example?x", "https://walks..example", "https://[::1", ""),
    ],
)
def test_an_invalid_public_url_is_refused(file: Path, url: str) -> None:
    assert "as in https://walks.example" in refusal(file, "--public", url)


def test_the_public_url_is_normalised() -> None:
    assert public.checked_url("https://Walks.Example:443/") == URL
    assert (
        public.checked_url("https://münchen.example:8443") == "https://xn--mnchen-3ya.example:8443"
    )


@pytest.mark.parametrize(
    ("options", "said"),
    [
        (["--behind-proxy", "proxy.example"], "IP addresses or networks"),
        (["--behind-proxy", "0.0.0.0/0"], "cannot be every address"),
        (["--acme-email", "a@walks.example", "--certificate", "/nowhere"], "Use only one of"),
        (["--certificate", "/nowhere"], "/nowhere/fullchain.pem cannot be read"),
        (["--behind-proxy", "--backup-to", "backups"], "--backup-to takes"),
        (["--behind-proxy", "--backup-to", "ssh://-oX=y@host/a"], "--backup-to takes"),
        (["--behind-proxy", "--backup-to", "ssh://me@localhost/a"], "needs --backup-ssh-key"),
        (["--behind-proxy", "--backup-to", "/nowhere"], "/nowhere is not a folder"),
        (["--behind-proxy", "--backup-to", "s3://bucket/a"], "need --s3-endpoint"),
        (["--from-backup", __file__], "needs the saferoute.env of a server"),
    ],
)
def test_an_invalid_option_is_refused_with_the_reason(
    file: Path, options: list[str], said: str
) -> None:
    assert said in refusal(file, "--public", URL, *options)


def test_a_certificate_that_browsers_would_refuse_is_refused(file: Path, tmp_path: Path) -> None:
    def said(folder: Path) -> str:
        return refusal(file, "--public", URL, "--certificate", folder)

    assert "expired on" in said(write_certificate(tmp_path / "a", "walks.example", days=-1))
    other = write_certificate(tmp_path / "b", "other.example")
    assert "is for other.example, not for walks.example" in said(other)
    good = write_certificate(tmp_path / "c", "*.example")
    (good / "privkey.pem").write_bytes((other / "privkey.pem").read_bytes())
    assert "is not the key of" in said(good)
    (good / "privkey.pem").write_text("no key")
    assert "in PEM format" in said(good)


def test_a_failed_first_run_can_be_retried_if_the_folder_already_existed(file: Path) -> None:
    file.parent.mkdir()
    with pytest.raises(OperatorError, match="not a folder"):
        choices.apply(_behind_proxy(backup_to="/nowhere"))
    assert choices.apply(_behind_proxy()).public is not None


def _behind_proxy(**more: object) -> choices.Choices:
    return choices.Choices(public.Options(URL, proxies="127.0.0.1"), **more)


def test_a_public_server_starts_with_a_minimal_set_of_programs_and_more_can_be_added(
    file: Path,
) -> None:
    profile = choices.apply(_behind_proxy())
    servers = [name for name in profile.programs if not name.startswith(("api", "worker"))]
    assert servers == ["primary", "redis-1", "routing", "sos", "live-1", "gateway"]
    assert "analysts" in choices.apply(choices.Choices(analysts=True)).programs


def test_a_full_size_public_server_has_standbys_and_a_redis_cluster(file: Path) -> None:
    profile = choices.apply(_behind_proxy(full_size=True))
    assert {"replica", "analysts", "redis-6", "live-2"} <= set(profile.programs)


def test_development_settings_are_removed_at_every_start(file: Path) -> None:
    open_profile()
    development = {"SAFEROUTE_OUTBOX_DIRECTORY", "SAFEROUTE_JWT_SECRET", "SAFEROUTE_AI_PROVIDER"}
    trial = environment.read(file)
    assert development <= set(trial)
    choices.apply(_behind_proxy())
    environment.write(file, environment.read(file) | {name: trial[name] for name in development})
    assert "model-stand-in" not in open_profile().programs
    assert not development & set(environment.read(file))
    assert settings().issuer == URL


def test_removed_development_settings_are_not_restored_while_a_public_url_is_set(
    file: Path,
) -> None:
    open_profile()
    kept = {k: v for k, v in environment.read(file).items() if k not in environment.DEVELOPMENT}
    environment.write(file, kept | {"SAFEROUTE_PUBLIC_URL": URL})
    assert open_profile().gateway.proxies == ("127.0.0.1",)
    assert (settings().outbox_directory, settings().jwt_secret) == (None, None)
    assert settings().issuer == URL


def test_a_change_that_fails_leaves_the_settings_as_they_were(file: Path, tmp_path: Path) -> None:
    choices.apply(_behind_proxy())
    before = file.read_text()
    folder = write_certificate(tmp_path / "tls", "walks.example", days=-1)
    with pytest.raises(OperatorError, match="expired"):
        choices.apply(choices.Choices(public.Options(f"{URL}:{free_port()}", folder)))
    assert file.read_text() == before


def test_a_setting_from_the_environment_is_saved_with_its_quotes_and_backslashes(
    file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sender = "O'Neill \\ Walks <alerts@walks.example>"
    monkeypatch.setenv("SAFEROUTE_MAIL_FROM", sender)
    choices.apply(_behind_proxy())
    assert environment.read(file)["SAFEROUTE_MAIL_FROM"] == sender


def test_s3_is_never_used_without_an_endpoint_and_keys() -> None:
    with pytest.raises(OperatorError, match="S3_KEY_SECRET"):
        assert Destination("s3://bucket", {"s3-endpoint": "localhost", "s3-key": "key"}).options


def test_a_lock_file_whose_process_is_not_postgresql_is_removed(tmp_path: Path) -> None:
    (tmp_path / "postmaster.pid").write_text("1\n")
    foreground.remove_stale_lock(tmp_path)
    assert not (tmp_path / "postmaster.pid").exists()


def test_the_version_is_printed() -> None:
    assert saferoute_here("--version").stdout.startswith("saferoute 1.")
