import base64
import json
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from typing import Any

import jwt
import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa

from api.callers import tokens
from api.callers.tokens import ANONYMOUS, Tokens
from api.shared.caller import Caller
from api.shared.errors import RequestError
from common.settings import Settings
from tests.support.http_server import respond, serve_http

SECRET = "a-secret-of-more-than-thirty-two-characters"
CLAIMS = {"role": "authenticated", "sub": "0192f0c1-0000-7000-8000-000000000001"}
RSA = rsa.generate_private_key(public_exponent=65537, key_size=2048)
EC = ec.generate_private_key(ec.SECP256R1())
EC_384 = ec.generate_private_key(ec.SECP384R1())
OKP = ed25519.Ed25519PrivateKey.generate()


def verifier(**known: Any) -> Tokens:
    return Tokens(Settings(_env_file=None, **known))


async def caller(verify: Tokens, token: str) -> Caller:
    return await verify.caller(f"Bearer {token}".encode())


async def code(verify: Tokens, token: str) -> str:
    with pytest.raises(RequestError) as raised:
        await caller(verify, token)
    assert raised.value.status == 401
    return raised.value.code


@pytest.fixture(scope="module")
def key_set() -> Iterator[str]:
    """Serve an issuer's key set, and yield its URL.

    The set deliberately includes a symmetric key, which must never be accepted.
    """
    public = jwt.algorithms.RSAAlgorithm.to_jwk(RSA.public_key(), as_dict=True)
    keys = [
        {**public, "kid": "rsa"},
        {**public, "kid": "rsa for PS384", "alg": "PS384"},
        {**public, "kid": "rsa for encryption", "alg": "RSA-OAEP"},
        {**jwt.algorithms.ECAlgorithm.to_jwk(EC.public_key(), as_dict=True), "kid": "ec"},
        {**jwt.algorithms.ECAlgorithm.to_jwk(EC_384.public_key(), as_dict=True), "kid": "ec 384"},
        {**jwt.algorithms.OKPAlgorithm.to_jwk(OKP.public_key(), as_dict=True), "kid": "okp"},
        {**jwt.algorithms.HMACAlgorithm.to_jwk(SECRET, as_dict=True), "kid": "symmetric"},
        {"kty": "RSA", "kid": "broken", "n": 5},
    ]

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            respond(self, 200, json.dumps({"keys": keys}).encode())

    with serve_http(Handler) as url:
        yield f"{url}/keys"


async def test_without_a_bearer_token_the_caller_is_anonymous() -> None:
    assert await verifier().caller(None) is ANONYMOUS
    assert await verifier().caller(b"Basic abc") is ANONYMOUS


async def test_without_keys_every_token_is_refused() -> None:
    assert await code(verifier(), jwt.encode(CLAIMS, jwt.Key.load(SECRET, "HS256"))) == "PGRST301"


@pytest.mark.parametrize(
    ("key", "algorithm", "kid"),
    [
        *((RSA, name, "rsa") for name in ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512")),
        (RSA, "PS384", "rsa for PS384"),
        (EC, "ES256", "ec"),
        (EC_384, "ES384", "ec 384"),
        (OKP, "EdDSA", "okp"),
    ],
)
async def test_each_supported_algorithm_is_accepted(
    key_set: str, key: Any, algorithm: str, kid: str
) -> None:
    token = jwt.encode(CLAIMS, jwt.Key.load(key, algorithm), headers={"kid": kid})
    assert (await caller(verifier(jwks_url=key_set), token)).role == "authenticated"


async def test_a_key_is_accepted_only_for_its_own_algorithm(key_set: str) -> None:
    verify = verifier(jwks_url=key_set)
    pem = RSA.public_key().public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    confused = jwt.encode(CLAIMS, jwt.Key.from_secret(pem), headers={"kid": "rsa"})
    assert await code(verify, confused) == "PGRST301"
    symmetric = jwt.encode(CLAIMS, jwt.Key.load(SECRET, "HS256"), headers={"kid": "symmetric"})
    assert await code(verify, symmetric) == "PGRST301"
    crossed = jwt.encode(CLAIMS, jwt.Key.load(EC, "ES256"), headers={"kid": "rsa"})
    assert await code(verify, crossed) == "PGRST301"
    for kid, algorithm in (("rsa for PS384", "PS512"), ("rsa for encryption", "RS256")):
        other = jwt.encode(CLAIMS, jwt.Key.load(RSA, algorithm), headers={"kid": kid})
        assert await code(verify, other) == "PGRST301"
    unsecured = jwt.encode(CLAIMS, None, "none", headers={"kid": "rsa"})
    assert await code(verify, unsecured) == "PGRST301"
    unknown = jwt.encode(CLAIMS, jwt.Key.load(RSA, "RS256"), headers={"kid": "nosuch"})
    assert await code(verify, unknown) == "PGRST301"


@pytest.mark.parametrize("algorithm", [[], {}, 5, None])
async def test_a_token_whose_alg_header_is_not_a_string_is_refused(algorithm: object) -> None:
    head, _, rest = jwt.encode(CLAIMS, jwt.Key.load(RSA, "RS256")).partition(".")
    head = base64.urlsafe_b64encode(json.dumps({"alg": algorithm}).encode()).decode().rstrip("=")
    assert await code(verifier(), f"{head}.{rest}") == "PGRST301"


async def test_an_unreachable_issuer_gives_503() -> None:
    token = jwt.encode(CLAIMS, jwt.Key.load(RSA, "RS256"), headers={"kid": "rsa"})
    with pytest.raises(RequestError) as raised:
        await caller(verifier(jwks_url="http://127.0.0.1:9/keys"), token)
    assert raised.value.status == 503


async def test_a_cached_token_still_expires(monkeypatch: pytest.MonkeyPatch) -> None:
    now = 1_800_000_000.0
    monkeypatch.setattr(tokens.time, "time", lambda: now)
    verify = verifier(jwt_secret=SECRET)
    token = jwt.encode({**CLAIMS, "exp": now + 60}, jwt.Key.load(SECRET, "HS256"))
    assert (await caller(verify, token)).role == "authenticated"
    now += 60 + tokens.CLOCK_SKEW - 1
    assert (await caller(verify, token)).role == "authenticated"
    now += 2
    assert await code(verify, token) == "PGRST303"


@pytest.mark.parametrize(
    ("audience", "is_accepted"),
    [("walks", True), (["other", "walks"], True), ("other", False), (["other"], False), (5, False)],
)
async def test_the_audience_must_match(audience: object, is_accepted: bool) -> None:
    verify = verifier(jwt_secret=SECRET, jwt_audience="walks")
    token = jwt.api_jws.encode(
        json.dumps({**CLAIMS, "aud": audience}).encode(), jwt.Key.load(SECRET, "HS256")
    )
    if is_accepted:
        assert (await caller(verify, token)).role == "authenticated"
    else:
        assert await code(verify, token) == "PGRST303"


def test_a_short_secret_is_rejected() -> None:
    with pytest.raises(ValueError, match="jwt_secret"):
        Settings(_env_file=None, jwt_secret="short")
