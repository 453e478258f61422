import base64
import json
import time

import httpx
import jwt
import pytest

from tests.support.answers import WALKER, assert_error
from tests.support.serving import SECRET, bearer


def role_of(client: httpx.Client, headers: dict[str, str]) -> object:
    return client.get("/rpc/where_read", headers=headers).json()["role"]


def test_without_a_token_the_caller_is_anonymous(client: httpx.Client) -> None:
    seen = client.get("/rpc/where_read").json()
    assert seen["role"] == "web_anon"
    assert seen["claims"] == {"role": "web_anon"}


def test_the_token_determines_the_role_and_the_user(client: httpx.Client) -> None:
    seen = client.get("/rpc/where_read", headers=bearer(sub=WALKER)).json()
    assert seen["role"] == "authenticated"
    assert seen["claims"]["sub"] == WALKER


def test_role_and_claims_do_not_leak_into_the_next_request(client: httpx.Client) -> None:
    for _ in range(40):
        assert role_of(client, bearer(sub=WALKER)) == "authenticated"
        assert client.get("/rpc/where_read").json()["claims"] == {"role": "web_anon"}


def test_a_forgotten_token_is_named_in_the_hint(client: httpx.Client) -> None:
    assert "token" in assert_error(client.get("/rpc/my_contacts"), 401, "42501")["hint"]
    assert client.get("/rpc/nobody", headers=bearer()).json()["hint"] is None


def test_a_function_needs_the_right_role(client: httpx.Client) -> None:
    response = client.get("/rpc/members_only")
    assert_error(response, 401, "42501")
    assert response.headers["www-authenticate"] == "Bearer"
    assert client.get("/rpc/members_only", headers=bearer()).json() == "authenticated"
    assert_error(client.get("/rpc/nobody", headers=bearer()), 403, "42501")


@pytest.mark.parametrize(
    "role",
    [
        *("saferoute_owner", "saferoute_api", "postgres", "authenticator", "operator"),
        "pg_read_all_data",
    ],
)
def test_a_token_cannot_claim_a_privileged_role(client: httpx.Client, role: str) -> None:
    response = client.post("/rpc/where_written", headers=bearer(role))
    assert_error(response, 403, "42501")


@pytest.mark.parametrize("role", ["none", "nosuch", 'x"; reset role; --', "public"])
def test_an_unknown_role_is_refused(client: httpx.Client, role: str) -> None:
    response = client.post("/rpc/where_written", headers=bearer(role))
    assert_error(response, 401, "22023")
    assert response.json()["message"] == f'role "{role}" does not exist'


def test_an_empty_token_is_refused_instead_of_treated_as_anonymous(client: httpx.Client) -> None:
    response = client.get("/rpc/where_read", headers={"Authorization": "Bearer"})
    assert_error(response, 401, "PGRST301")


def test_a_signed_out_supabase_client_is_anonymous(client: httpx.Client) -> None:
    assert role_of(client, {"apikey": "public", "Authorization": "Bearer public"}) == "web_anon"
    assert role_of(client, {"apikey": "public", **bearer()}) == "authenticated"
    for key, code in (("sr_unknown", "SR060"), ("a.b.c", "PGRST301")):
        headers = {"apikey": key, "Authorization": f"Bearer {key}"}
        assert_error(client.get("/rpc/where_read", headers=headers), 401, code)


def unsigned(claims: dict[str, object]) -> str:
    parts = ({"alg": "none", "typ": "JWT"}, claims)
    encoded = [base64.urlsafe_b64encode(json.dumps(p).encode()).rstrip(b"=") for p in parts]
    return b".".join([*encoded, b""]).decode()


CLAIMS: dict[str, object] = {"role": "authenticated", "sub": WALKER}
GOOD = jwt.encode(CLAIMS, jwt.Key.load(SECRET, "HS256"))


@pytest.mark.parametrize(
    ("token", "code"),
    [
        (unsigned(CLAIMS), "PGRST301"),
        (
            jwt.encode(CLAIMS, jwt.Key.load("another-secret-of-more-than-32-characters", "HS256")),
            "PGRST301",
        ),
        (jwt.encode(CLAIMS, jwt.Key.load(SECRET * 2, "HS512")), "PGRST301"),
        (GOOD[:-4] + ("AAAA" if GOOD[-4:] != "AAAA" else "BBBB"), "PGRST301"),
        (GOOD.rpartition(".")[0] + ".", "PGRST301"),
        (GOOD + ".x", "PGRST301"),
        ("a.b", "PGRST301"),
        ("é.é.é".encode().decode("latin-1"), "PGRST301"),
        (jwt.encode({**CLAIMS, "exp": 0}, jwt.Key.load(SECRET, "HS256")), "PGRST303"),
        (
            jwt.encode({**CLAIMS, "exp": int(time.time()) - 60}, jwt.Key.load(SECRET, "HS256")),
            "PGRST303",
        ),
        (
            jwt.encode({**CLAIMS, "nbf": int(time.time()) + 3600}, jwt.Key.load(SECRET, "HS256")),
            "PGRST303",
        ),
        (
            jwt.encode({**CLAIMS, "iat": int(time.time()) + 3600}, jwt.Key.load(SECRET, "HS256")),
            "PGRST303",
        ),
        (jwt.encode({"role": ["authenticated"]}, jwt.Key.load(SECRET, "HS256")), "PGRST303"),
    ],
)
def test_invalid_tokens_are_refused(client: httpx.Client, token: str, code: str) -> None:
    headers = {"Authorization": f"Bearer {token}".encode("latin-1")}
    response = client.get("/rpc/where_read", headers=headers)
    assert_error(response, 401, code)
    assert response.headers["www-authenticate"].startswith('Bearer error="invalid_token"')
