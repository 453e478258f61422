"""The playground shows sign-in codes, so it exists only in a trial, and only for local callers."""

from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import httpx
import pytest

from common.settings import settings
from ops.cli.demo import playground
from ops.deployment.local import environment
from ops.deployment.local.profile import open_profile
from tests.fixtures import vonage
from tests.support.ports import free_port

ROUTES = ("GET /", "GET /messages", "GET /operate", "GET /play", "POST /play/sos", "GET /alert")


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """The settings of a new local profile, which is never started."""
    path = tmp_path / "state" / "saferoute.env"
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", str(path))
    monkeypatch.setenv("SAFEROUTE_GATEWAY_PORT", str(free_port(2)))
    monkeypatch.setattr("ops.servers.postgres.SYSTEM_STATE", tmp_path / "system")
    settings.cache_clear()
    assert "playground" in open_profile().programs
    yield path
    settings.cache_clear()


@pytest.fixture
async def client(file: Path) -> AsyncIterator[httpx.AsyncClient]:
    transport = httpx.ASGITransport(playground.Playground(settings()).application())
    async with httpx.AsyncClient(transport=transport, base_url="http://127.0.0.1:18001") as client:
        yield client


async def statuses(client: httpx.AsyncClient, headers: dict[str, str]) -> list[int]:
    return [(await client.request(*each.split(), headers=headers)).status_code for each in ROUTES]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("PUBLIC_URL", "https://walks.example"),
        ("ISSUER", "https://walks.example"),
        ("TWILIO_ACCOUNT_SID", "AC" + "0" * 32),
        ("SMTP_URL", "smtp://mail.example:25"),
        ("TELEGRAM_BOT_TOKEN", "1:secret"),
        ("NTFY_URL", "https://ntfy.example"),
        ("FCM_SERVICE_ACCOUNT", "{folder}/firebase.json"),
        ("PROVIDERS_FILE", "{folder}/providers.toml"),
        ("PROVIDERS_FILE", "{folder}/missing.toml"),
    ],
)
async def test_a_public_address_or_a_real_provider_turns_it_off(
    file: Path, client: httpx.AsyncClient, name: str, value: str
) -> None:
    assert (await client.get("/messages")).status_code == 200
    file.with_name("providers.toml").write_text(vonage.entry("https://sms.example"))
    setting = {f"SAFEROUTE_{name}": value.format(folder=file.parent)}
    environment.write(file, environment.read(file) | setting)
    assert set(await statuses(client, {})) == {403}, "a running playground stops answering"
    assert "playground" not in open_profile().programs
    with pytest.raises(SystemExit, match="The playground is off"):
        playground.main()


@pytest.mark.parametrize(
    "headers",
    [
        {"host": "rebound.example:18001"},
        {"host": "localhost.rebound.example"},
        {"origin": "https://other.example"},
        {"origin": "http://127.0.0.1:3000"},
        {"origin": "null"},
        {"sec-fetch-site": "cross-site", "sec-fetch-dest": "iframe"},
        {"sec-fetch-site": "same-site"},
        {"x-forwarded-for": "192.0.2.1"},
    ],
)
async def test_other_sites_and_proxies_are_refused(
    client: httpx.AsyncClient, headers: dict[str, str]
) -> None:
    assert set(await statuses(client, headers)) == {403}


async def test_another_site_may_link_only_to_the_front_page(client: httpx.AsyncClient) -> None:
    link = {"sec-fetch-site": "cross-site", "sec-fetch-dest": "document"}
    assert await statuses(client, link) == [200, 403, 403, 403, 403, 403]


async def test_its_own_page_is_answered_while_the_platform_is_down(
    client: httpx.AsyncClient,
) -> None:
    own = {"sec-fetch-site": "same-origin", "origin": "http://127.0.0.1:18001"}
    assert await statuses(client, own) == [200, 200, 303, 200, 409, 502]
