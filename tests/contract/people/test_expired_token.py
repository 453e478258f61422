"""An app whose token has expired can still call for help, and can do nothing else."""

from pathlib import Path

import httpx
import pytest

from tests.contract.people.person import Person, signed
from tests.support.answers import assert_error
from tests.support.sessions import expired


def test_an_sos_is_raised_and_its_response_has_no_stored_position(
    person: Person, client: httpx.Client, folder: Path
) -> None:
    tokens = person.sign_up()
    sos, key = {"lon": -77.03, "lat": 38.9, "message": "Behind me"}, {"Idempotency-Key": "sos"}
    first = client.post("/rpc/raise_sos", json=sos, headers=signed(tokens) | key).json()
    old = expired(tokens, folder, 23)
    for body, more in (({}, {}), ({"alert_id": first["alert_id"]}, {}), (sos, key)):
        answer = client.post("/rpc/raise_sos", json=body, headers=old | more)
        assert (answer.status_code, answer.json()["state"]) == (200, "active")
        assert [answer.json()[name] for name in ("lon", "lat", "message")] == [None] * 3


@pytest.mark.parametrize("function", ["raise_drill", "end_all_alerts", "my_contacts"])
def test_other_functions_refuse_the_token_even_after_an_sos(
    person: Person, client: httpx.Client, folder: Path, function: str
) -> None:
    old = expired(person.sign_up(), folder, 1)
    assert client.post("/rpc/raise_sos", json={}, headers=old).status_code == 200
    assert_error(client.post(f"/rpc/{function}", json={}, headers=old), 401, "PGRST303")


def test_the_token_is_refused_after_a_day_or_when_its_session_has_ended(
    person: Person, client: httpx.Client, folder: Path
) -> None:
    tokens = person.sign_up()
    too_old = client.post("/rpc/raise_sos", json={}, headers=expired(tokens, folder, 25))
    assert_error(too_old, 401, "PGRST303")
    assert person.post("sign-out", refresh_token=tokens["refresh_token"]).is_success
    signed_out = client.post("/rpc/raise_sos", json={}, headers=expired(tokens, folder, 1))
    assert_error(signed_out, 401, "PGRST303")
