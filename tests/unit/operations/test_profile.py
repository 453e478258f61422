"""Tests how the settings of an existing local installation are completed."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from common.settings import settings
from ops.deployment.local import replicas as local_replicas
from ops.deployment.local.profile import open_profile
from ops.shared.errors import OperatorError


@pytest.fixture
def earlier(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Write the settings that an earlier start has left."""
    path = tmp_path / "saferoute.env"
    lines = {
        "SAFEROUTE_GATEWAY_PORT": "28000",
        "SAFEROUTE_API_PORT": "28010",
        "SAFEROUTE_LIVE_PORT": "28020",
        "SAFEROUTE_ISSUER": "http://127.0.0.1:28000",
        "SAFEROUTE_SERVERS": str(tmp_path / "servers"),
        "SAFEROUTE_OWNER_PASSWORD": "kept",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(tmp_path / "keys"),
    }
    path.write_text("".join(f"{key}='{value}'\n" for key, value in lines.items()))
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", str(path))
    settings.cache_clear()
    yield path
    settings.cache_clear()


def test_the_ports_and_passwords_of_the_file_are_kept(earlier: Path) -> None:
    profile = open_profile()
    assert profile.url == "http://127.0.0.1:28000"
    assert profile.gateway.api == ("127.0.0.1:28010", "127.0.0.1:28011")
    assert profile.gateway.live == ("127.0.0.1:28020", "127.0.0.1:28021")
    assert "SAFEROUTE_OWNER_PASSWORD='kept'" in earlier.read_text()
    assert open_profile() == profile


def test_a_port_assigned_to_two_processes_gives_an_error_that_names_both(
    earlier: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SAFEROUTE_LIVE_PORT", "28010")
    with pytest.raises(OperatorError, match="Port 28010 is given to both api-1 and live-1"):
        open_profile()


def test_the_model_stand_in_runs_until_a_provider_is_set(earlier: Path) -> None:
    def played() -> list[int | None]:
        settings.cache_clear()
        return [each.port for each in open_profile().processes if each.name == "model-stand-in"]

    assert played() == [18102]
    text = earlier.read_text()
    earlier.write_text(text.replace("AI_PROVIDER='stand-in'", "AI_PROVIDER='gemini'"))
    assert played() == []
    assert "SAFEROUTE_AI_PROVIDER='gemini'" in earlier.read_text()


def test_setting_ai_url_without_ai_provider_is_refused(
    earlier: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SAFEROUTE_AI_URL", "https://models.example/v1")
    with pytest.raises(OperatorError, match="Set SAFEROUTE_AI_PROVIDER to your provider"):
        open_profile()


def test_only_a_folder_named_like_a_replica_counts_as_leftover_replica_data(earlier: Path) -> None:
    profile = open_profile()
    names = ("replica2", "primary.before-20261124T024825Z", "../another", "backup")
    for name in names:
        (profile.servers / name).mkdir(parents=True)
        (profile.servers / name / "PG_VERSION").touch()
    assert [n for n in names if local_replicas.is_leftover(profile, n)] == ["replica2"]
