"""A token from an external issuer proves the caller's identity there, and grants nothing else."""

import asyncio
import json
import re
import ssl
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from typing import Any

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec

from api.callers import key_sets
from api.callers.tokens import Tokens
from api.shared.caller import Caller
from api.shared.errors import RequestError
from common.settings import Settings
from common.system.paths import REPOSITORY
from tests.support.certificates import write_certificate
from tests.support.http_server import respond, serve_http
from tests.support.ports import free_port

KEY = ec.generate_private_key(ec.SECP256R1())
OTHER = ec.generate_private_key(ec.SECP256R1())
OWN_ROLES = ec.generate_private_key(ec.SECP256R1())


def public(key: ec.EllipticCurvePrivateKey, kid: str) -> dict[str, Any]:
    return {**jwt.algorithms.ECAlgorithm.to_jwk(key.public_key(), as_dict=True), "kid": kid}


@dataclass
class Provider:
    """A fake OpenID Connect provider that serves `documents` and records each requested path."""

    url: str = ""
    documents: dict[str, Any] = field(default_factory=dict)
    asked: list[str] = field(default_factory=list)


@pytest.fixture
def provider() -> Iterator[Provider]:
    known = Provider()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            known.asked.append(self.path)
            found = known.documents.get(self.path)
            if found == 403 or self.headers["user-agent"].startswith("Python-urllib"):
                # Imitate Cloudflare, which blocks urllib's default user agent with this error.
                self.send_error(403, "error code: 1010")
                return
            if isinstance(found, str):
                respond(self, 302, headers={"location": found})
                return
            respond(self, 200 if found else 500, json.dumps(found).encode())

    with serve_http(Handler) as url:
        known.url = url
        known.documents = {
            "/a/.well-known/openid-configuration": {
                "issuer": f"{known.url}/a",
                "jwks_uri": f"{known.url}/a/keys",
            },
            "/a/keys": {"keys": [public(KEY, "1")]},
            "/b/keys": {"keys": [public(OTHER, "1")]},
            "/roles": {"keys": [public(OWN_ROLES, "1")]},
        }
        yield known


@pytest.fixture
def tokens(provider: Provider) -> Tokens:
    issuers = [
        {"issuer": f"{provider.url}/a", "audience": "walks"},
        {
            "issuer": f"{provider.url}/b",
            "audience": "walks",
            "jwks_url": f"{provider.url}/b/keys",
        },
    ]
    known: dict[str, Any] = {"oidc_issuers": issuers, "jwks_url": f"{provider.url}/roles"}
    return Tokens(Settings(_env_file=None, **known))


def claims(provider: Provider, **changes: Any) -> dict[str, Any]:
    known = {"iss": f"{provider.url}/a", "aud": "walks", "sub": "anna", "exp": time.time() + 60}
    return {name: value for name, value in {**known, **changes}.items() if value is not None}


def signed(content: dict[str, Any], key: Any = KEY, kid: str | None = "1") -> bytes:
    payload = json.dumps(content).encode()
    headers = {"kid": kid} if kid else None
    return (
        b"Bearer "
        + jwt.api_jws.encode(payload, jwt.Key.load(key, "ES256"), headers=headers).encode()
    )


async def refused(tokens: Tokens, token: bytes, status: int = 401) -> None:
    with pytest.raises(RequestError) as raised:
        await tokens.caller(token)
    assert raised.value.status == status


async def test_an_external_token_maps_to_a_user_id_derived_from_its_issuer_and_subject(
    provider: Provider, tokens: Tokens
) -> None:
    claimed = claims(provider, role="saferoute_owner", sid="x", aud=["other", "walks"])
    caller: Caller = await tokens.caller(signed(claimed))
    person = uuid.uuid5(uuid.uuid5(uuid.NAMESPACE_URL, f"{provider.url}/a"), "anna")
    assert (caller.role, caller.user_id) == ("authenticated", str(person))
    assert json.loads(caller.claims) == {
        "role": "authenticated",
        "sub": str(person),
        "iss": f"{provider.url}/a",
        "exp": claimed["exp"],
        "sign_up_domain": "",
    }
    elsewhere = signed(claims(provider, iss=f"{provider.url}/b"), OTHER)
    assert (await tokens.caller(elsewhere)).user_id != str(person)
    assert (await tokens.caller(signed(claims(provider), kid=None))).user_id == str(person)


async def test_an_issuers_key_is_valid_only_for_that_issuer(
    provider: Provider, tokens: Tokens
) -> None:
    await refused(tokens, signed(claims(provider), OTHER))
    await refused(tokens, signed(claims(provider, iss=f"{provider.url}/b"), KEY))
    await refused(tokens, signed(claims(provider), OWN_ROLES))
    await refused(tokens, signed(claims(provider, iss="http://127.0.0.1:18000"), KEY))
    await refused(tokens, signed(claims(provider, iss="http://127.0.0.1:18000"), OWN_ROLES))
    await refused(tokens, signed(claims(provider, iss=f"{provider.url}/a/"), KEY))
    await refused(tokens, signed(claims(provider, iss=[f"{provider.url}/a"]), KEY))


@pytest.mark.parametrize(
    "change",
    [
        {"aud": "other"},
        {"aud": None},
        {"aud": ["other"]},
        {"sub": None},
        {"sub": 5},
        {"exp": None},
        {"exp": 1},
        {"exp": "soon"},
        {"nbf": 4_000_000_000},
    ],
)
async def test_a_token_with_a_missing_or_wrong_claim_is_refused(
    provider: Provider, tokens: Tokens, change: dict[str, Any]
) -> None:
    await refused(tokens, signed(claims(provider, **change)))


async def test_unknown_key_ids_do_not_cause_repeated_fetches(
    provider: Provider, tokens: Tokens, monkeypatch: pytest.MonkeyPatch
) -> None:
    await tokens.caller(signed(claims(provider)))
    for number in range(100):
        await refused(tokens, signed(claims(provider), KEY, f"unknown {number}"))
    assert provider.asked.count("/a/keys") == 1
    monkeypatch.setattr(key_sets, "APART", 0.0)
    provider.documents["/a/keys"]["keys"].append(public(OTHER, "2"))
    caller = await tokens.caller(signed(claims(provider), OTHER, "2"))
    assert caller.role == "authenticated", "but a new key is found"
    assert provider.asked.count("/a/keys") == 2


async def test_cached_keys_work_for_an_hour_while_the_issuer_is_down(
    provider: Provider, tokens: Tokens, monkeypatch: pytest.MonkeyPatch
) -> None:
    await tokens.caller(signed(claims(provider)))
    provider.documents.clear()
    monkeypatch.setattr(key_sets, "APART", 0.0)
    monkeypatch.setattr(key_sets, "FRESH", 0.0)
    assert (await tokens.caller(signed(claims(provider, sub="bert")))).role == "authenticated"
    monkeypatch.setattr(key_sets, "TRUSTED", 0.0)
    await refused(tokens, signed(claims(provider, sub="carla")), 503)


async def test_urgent_calls_use_expired_cached_keys_while_new_keys_cannot_be_fetched(
    provider, tokens, monkeypatch, caplog
) -> None:
    await tokens.caller(signed(claims(provider)))
    provider.documents["/a/keys"] = 403
    monkeypatch.setattr(key_sets, "APART", 0.0)
    monkeypatch.setattr(key_sets, "TRUSTED", 0.0)
    token = signed(claims(provider, sub="bert"))
    assert (await tokens.caller(token, is_urgent=True)).role == "authenticated"
    assert f"fetch the keys of the token issuer {provider.url}/a (HTTP 403" in caplog.text
    await refused(tokens, token, 503)
    for bad in (signed(claims(provider), OTHER), signed(claims(provider, exp=1))):
        with pytest.raises(RequestError) as raised:
            await tokens.caller(bad, is_urgent=True)
        assert raised.value.status == 401
    monkeypatch.setattr(key_sets, "TRUSTED_IF_URGENT", 0.0)
    with pytest.raises(RequestError):
        await tokens.caller(signed(claims(provider, sub="carla")), is_urgent=True)


def tokens_of(*issuers: dict[str, Any]) -> Tokens:
    return Tokens(Settings(_env_file=None, oidc_issuers=issuers))


@pytest.mark.parametrize("audiences", [[["ios", "web"]], ["ios", "web"]], ids=["list", "twice"])
async def test_one_issuer_may_be_configured_with_several_audiences(provider, audiences) -> None:
    tokens = tokens_of(*({"issuer": f"{provider.url}/a", "audience": each} for each in audiences))
    ios, web = [await tokens.caller(signed(claims(provider, aud=app))) for app in ("ios", "web")]
    assert ios.user_id == web.user_id is not None
    await refused(tokens, signed(claims(provider, aud="account")))


def test_conflicting_settings_for_one_issuer_or_an_empty_audience_are_rejected() -> None:
    entry = {"issuer": "https://a.example", "audience": "ios"}
    with pytest.raises(ValueError, match="named twice"):
        tokens_of(entry, {**entry, "jwks_url": "https://b.example/keys"})
    with pytest.raises(ValueError, match="audience"):
        tokens_of({**entry, "audience": []})


async def test_the_manual_calculates_the_id_that_an_erasure_needs(provider, tokens) -> None:
    page = (REPOSITORY / "docs/how-to/erase-or-export-a-person.md").read_text()
    program = re.search("python3 -c '(.*)'", page)[1]
    program = program.replace("ISSUER", f"{provider.url}/a").replace("SUB", "anna")
    printed = await asyncio.to_thread(subprocess.check_output, [sys.executable, "-c", program])
    assert printed.decode().strip() == (await tokens.caller(signed(claims(provider)))).user_id


async def test_googles_issuer_with_and_without_https_gives_the_same_user_id(provider) -> None:
    names = ("accounts.google.com", "https://accounts.google.com")
    people = set()
    for name in names:
        tokens = tokens_of(
            {"issuer": name, "audience": "walks", "jwks_url": f"{provider.url}/a/keys"}
        )
        people |= {
            (await tokens.caller(signed(claims(provider, iss=iss)))).user_id for iss in names
        }
    assert people == {str(uuid.uuid5(uuid.uuid5(uuid.NAMESPACE_URL, names[1]), "anna"))}


@pytest.mark.parametrize(
    ("session", "role"),
    [
        ({"is_anonymous": True}, "web_anon"),
        ({"is_anonymous": False}, "authenticated"),
        ({"firebase": {"sign_in_provider": "anonymous"}}, "web_anon"),
        ({"firebase": {"sign_in_provider": "password"}}, "authenticated"),
    ],
)
async def test_an_issuers_anonymous_session_is_not_signed_in_unless_allow_anonymous_is_set(
    provider, tokens, session, role
) -> None:
    token = signed(claims(provider, **session))
    caller = await tokens.caller(token)
    assert (caller.role, caller.user_id is None) == (role, role == "web_anon")
    naming_its_role = signed(claims(provider, iss="x", role="authenticated", **session), OWN_ROLES)
    assert (await tokens.caller(naming_its_role)).role == role
    lenient = tokens_of(
        {"issuer": f"{provider.url}/a", "audience": "walks", "allow_anonymous": True}
    )
    assert (await lenient.caller(token)).role == "authenticated"


async def test_a_redirect_or_a_discovery_document_that_names_another_issuer_is_refused(
    provider: Provider, tokens: Tokens
) -> None:
    provider.documents["/b/keys"] = f"{provider.url}/a/keys"
    await refused(tokens, signed(claims(provider, iss=f"{provider.url}/b"), KEY), 503)
    provider.documents["/a/.well-known/openid-configuration"]["issuer"] = f"{provider.url}/b"
    await refused(tokens, signed(claims(provider)), 503)
    assert "/a/keys" not in provider.asked


@pytest.mark.parametrize("path", ["/a/.well-known/openid-configuration", "/a/keys"])
@pytest.mark.parametrize(
    "document",
    [
        {"error": "temporarily_unavailable"},
        {"keys": None},
        {"keys": ["key"]},
        {"keys": {"1": {"kty": "EC"}}},
        ["keys"],
        5,
    ],
)
async def test_a_malformed_key_document_gives_503(
    provider: Provider, tokens: Tokens, path: str, document: object
) -> None:
    provider.documents[path] = document
    await refused(tokens, signed(claims(provider)), 503)


@pytest.mark.parametrize(
    "address", ["http://example.com/keys", "file:///etc/passwd", "http://127.0.0.1.example.com/"]
)
def test_a_key_set_url_must_use_https_unless_it_is_on_this_machine(address: str) -> None:
    with pytest.raises(ValueError, match="https"):
        Settings(_env_file=None, jwks_url=address)
    issuer: Any = {"issuer": "https://a.example", "audience": "b", "jwks_url": address}
    with pytest.raises(ValueError, match="https"):
        Settings(_env_file=None, oidc_issuers=(issuer,))


async def test_keys_are_fetched_through_the_systems_proxy(provider, monkeypatch) -> None:
    url = f"http://127.0.0.1:{free_port()}/keys"
    provider.documents[url] = provider.documents["/a/keys"]
    monkeypatch.setenv("http_proxy", provider.url.removeprefix("http://"))
    monkeypatch.setenv("no_proxy", "")
    assert await key_sets.KeySet.at(url).key("1", "ES256")
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with pytest.raises(key_sets.NoKeysError):
        await key_sets.KeySet.at(url).key("1", "ES256")


async def test_an_issuers_certificate_needs_an_authority_of_the_system(tmp_path, monkeypatch):
    class Issuer(BaseHTTPRequestHandler):
        def setup(self) -> None:
            self.request = tls.wrap_socket(self.request, server_side=True)
            super().setup()

        def do_GET(self) -> None:
            with self.request:
                body = json.dumps({"keys": [public(KEY, "1")]}).encode()
                respond(self, 200, body, {"content-length": len(body)})

    write_certificate(tmp_path, "localhost")
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(tmp_path / "fullchain.pem", tmp_path / "privkey.pem")
    monkeypatch.setenv("no_proxy", "localhost")
    with serve_http(Issuer) as plain:
        url = plain.replace("http://127.0.0.1", "https://localhost")
        with pytest.raises(key_sets.NoKeysError):
            await key_sets.KeySet.at(url).key("1", "ES256")
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "fullchain.pem"))
        assert await key_sets.KeySet.at(url).key("1", "ES256")
