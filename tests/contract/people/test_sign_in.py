"""Password resets, limits on sign-in attempts, and the keys that sign access tokens."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx
import jwt

from common.security import signing_keys
from tests.contract.people.person import OTHER_PASSWORD, Person, other, signed
from tests.support.answers import assert_error
from tests.support.waiting import eventually


def test_resetting_the_password_ends_every_session(person: Person) -> None:
    tokens = person.sign_up()
    code = person.code("reset_password")
    body = {"phone": person.phone, "password": OTHER_PASSWORD}
    assert_error(person.post("reset-password", **body, code=other(code)), 400, "SR042")
    assert person.refresh(tokens["refresh_token"]).status_code == 200
    assert person.post("reset-password", **body, code=code).status_code == 204
    assert_error(person.post("reset-password", **body, code=code), 400, "SR042")
    assert_error(person.sign_in(), 401, "SR040")
    assert person.sign_in(OTHER_PASSWORD).status_code == 200
    sessions = person.client.get("/auth/sessions", headers=signed(tokens)).json()
    assert len(sessions) == 1


@contextmanager
def limited(person: Person, kind: str, subject: str, amount: int) -> Iterator[None]:
    """Add a hard rate limit for the duration of the `with` block, and wait until the API enforces
    it.
    """
    statement = "insert into core.rate_limits values (%s, %s, null, %s, 600, true)"
    person.database.execute(statement, [kind, subject, amount])
    try:
        stranger = Person(person.client, person.database)
        eventually(lambda: stranger.sign_in("wrong").status_code == 429)
        yield
    finally:
        person.database.execute("delete from core.rate_limits")
        eventually(lambda: person.sign_in("wrong").status_code != 429)


def test_attempts_are_limited_per_account(person: Person) -> None:
    tokens = person.sign_up()
    stranger = Person(person.client, person.database)
    with limited(person, "sign_in", "address", 3):
        for somebody in (person, stranger):
            answers = [somebody.sign_in("wrong") for _ in range(4)]
            assert [answer.status_code for answer in answers] == [401, 401, 401, 429]
            assert_error(answers[-1], 429, "SR070")
            assert not any("ratelimit" in answer.headers for answer in answers[:3])
        assert_error(person.sign_in(), 429, "SR070")
        # A thief with a stolen token gets no extra password guesses by changing IP address.
        statuses = [
            person.client.post(
                "/auth/verify",
                json={"email": f"x{n}@example.com", "code": "000000", "password": "wrong"},
                headers=signed(tokens),
            ).status_code
            for n in range(4)
        ]
        assert statuses == [401, 401, 401, 429]
        assert person.refresh(tokens["refresh_token"]).status_code == 200, "who is in stays in"


def test_the_published_jwks_verifies_tokens_and_supports_key_rotation(
    client: httpx.Client, person: Person, folder: Path
) -> None:
    tokens = person.sign_up()
    answer = client.get("/.well-known/jwks.json")
    assert "max-age" in answer.headers["cache-control"]
    keys = jwt.PyJWKSet.from_dict(answer.json())
    kid = jwt.get_unverified_header(tokens["access_token"])["kid"]
    claims = jwt.decode(tokens["access_token"], keys[kid], ["EdDSA"], audience="saferoute")
    assert claims["sub"] == tokens["user_id"]
    added = signing_keys.add(folder)
    eventually(lambda: added.kid in client.get("/.well-known/jwks.json").text)
    renewed = person.refresh(tokens["refresh_token"]).json()
    assert jwt.get_unverified_header(renewed["access_token"])["kid"] == kid, "the new one waits"
