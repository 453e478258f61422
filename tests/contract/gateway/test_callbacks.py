"""nginx never rate-limits a provider's callbacks, because a refused one would not be resent."""

import asyncio
import signal
from collections import Counter

import httpx
import pytest

from tests.contract.gateway.conftest import PUBLIC, Apis
from tests.fixtures.twilio import TOKEN
from tests.fixtures.webhooks import signature
from tests.support.nginx import Front

FORMS = {
    "status": {"MessageSid": "SM1", "MessageStatus": "queued"},
    "sms": {"MessageSid": "SM1", "From": "+442079460999", "Body": "OK"},
    "voice?id=00000000-0000-7000-8000-000000000001": {"CallSid": "CA1", "Digits": "1"},
}


async def call_back(front: Front, names: list[str]) -> Counter[int]:
    """Send these callbacks concurrently from one address, and count the responses by status."""
    no_limits = httpx.Limits(max_connections=None, max_keepalive_connections=0)
    async with httpx.AsyncClient(base_url=front.url, limits=no_limits, timeout=60) as client:

        async def one(name: str) -> int:
            path, form = f"/callbacks/twilio/{name}", FORMS[name]
            headers = {"X-Twilio-Signature": signature(TOKEN, PUBLIC + path, form)}
            return (await client.post(path, data=form, headers=headers)).status_code

        return Counter(await asyncio.gather(*map(one, names)))


async def test_hundreds_of_callbacks_at_once_all_reach_the_api(strict_front: Front) -> None:
    assert await call_back(strict_front, ["status"] * 300) == {204: 300}


@pytest.mark.parametrize("name", FORMS)
async def test_no_callback_type_is_rate_limited_and_its_path_is_logged(
    strict_front: Front, name: str
) -> None:
    answered = await call_back(strict_front, [name] * 50)
    assert set(answered) <= {200, 204}
    path = f"/callbacks/twilio/{name.partition('?')[0]}"
    async with httpx.AsyncClient(base_url=strict_front.url) as client:
        await client.post(path, headers={"X-Request-Id": f"unsigned-{path[18:]}"})
    assert strict_front.logged(f"unsigned-{path[18:]}")["path"] == path


@pytest.mark.servers
async def test_callbacks_reach_the_other_process_while_one_hangs(
    strict_front: Front, apis: Apis
) -> None:
    hung = apis.running[apis.ports[0]].process
    hung.send_signal(signal.SIGSTOP)
    try:
        assert await call_back(strict_front, ["status"] * 1000) == {204: 1000}
    finally:
        hung.send_signal(signal.SIGCONT)
