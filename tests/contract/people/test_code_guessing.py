"""No header or query lets a caller try a cancel code without the try being counted."""

import httpx
import pytest

from tests.contract.people.person import Person, signed
from tests.support.answers import assert_error


@pytest.fixture
def walker(person: Person, client: httpx.Client) -> httpx.Client:
    client.headers.update(signed(person.sign_up()))
    client.post("/rpc/set_alert_settings", json={"cancel_code": "1111"}).raise_for_status()
    client.post("/rpc/raise_sos", json={}).raise_for_status()
    return client


@pytest.mark.parametrize("code", ["1111", "2222"])
def test_a_dry_run_does_not_say_whether_a_code_is_right(walker: httpx.Client, code: str) -> None:
    dry = {"Prefer": "tx=rollback"}
    assert_error(walker.post("/rpc/end_all_alerts", json={"code": code}, headers=dry), 400, "SR103")


def test_a_result_that_cannot_be_shaped_does_not_undo_the_count(walker: httpx.Client) -> None:
    tricks = [
        ("?select=code::integer", {}),
        ("", {"Prefer": "handling=strict, max-affected=0"}),
        ("?limit=0", {"Accept": "application/vnd.pgrst.object+json"}),
        ("", {"Idempotency-Key": "guess"}),
        ("", {"Idempotency-Key": "guess"}),
    ]
    for number, (query, headers) in enumerate(tricks):
        guess = {"code": f"000{number}"}
        answer = walker.post(f"/rpc/end_all_alerts{query}", json=guess, headers=headers)
        assert answer.json()["code"] == "SR093"
    locked = walker.post("/rpc/end_all_alerts", json={"code": "1111"}).json()
    assert locked["details"] == "Too many wrong codes. Try again in 15 min."
