"""Limited sign-ups over HTTP, with a password and with an OpenID Connect provider."""

import json
import threading
import time
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import httpx
import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec

from tests.contract.people.person import PASSWORD, Person
from tests.support.serving import serve

KEY = ec.generate_private_key(ec.SECP256R1())
PUBLIC, OWN = "https://public.example", "https://sso.uni.example"


@pytest.fixture
def limited(database) -> Iterator[None]:
    database.execute("update core.sign_ups set state = 'limited', domains = '{uni.example}'")
    yield
    database.execute("update core.sign_ups set state = default, domains = default")


def test_only_an_address_at_the_domain_signs_up(person: Person, limited) -> None:
    refusal = person.ask()
    assert (refusal.status_code, refusal.json()["details"]) == (403, "uni.example")
    assert person.post("codes", email="Ana@UNI.example", purpose="sign_up").status_code == 202
    code = person.text("ana@uni.example")[1]
    answer = person.post("sign-up", email="ana@uni.example", code=code, password=PASSWORD)
    assert answer.status_code == 201


def test_a_providers_user_needs_a_verified_address_or_a_provider_that_admits_all(
    database, primary, limited, tmp_path
) -> None:
    def status(issuer: str, **more: object) -> int:
        claims = {"iss": issuer, "aud": "walks", "sub": "new", "exp": time.time() + 600, **more}
        headers = {"authorization": f"Bearer {jwt.encode(claims, jwt.Key.load(KEY, 'ES256'))}"}
        return httpx.post(api.rpc("my_places"), headers=headers).status_code

    keys = {"keys": [jwt.algorithms.ECAlgorithm.to_jwk(KEY.public_key(), True)]}
    (tmp_path / "keys.json").write_text(json.dumps(keys))
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        entry = {
            "audience": "walks",
            "jwks_url": f"http://127.0.0.1:{server.server_port}/keys.json",
        }
        issuers = [entry | {"issuer": PUBLIC}, entry | {"issuer": OWN, "allow_sign_up": True}]
        with serve(
            [primary.port], "contract", primary.password, SAFEROUTE_OIDC_ISSUERS=json.dumps(issuers)
        ) as api:
            assert status(PUBLIC, email="a@Uni.example", email_verified=True) == 200
            assert status(PUBLIC, email="a@uni.example", email_verified="true") == 200
            assert status(PUBLIC, email="a@uni.example", email_verified="false") == 403
            assert status(PUBLIC, email="a@uni.example") == 403
            assert status(PUBLIC, email="a@uni.example@mail.example", email_verified=True) == 403
            assert status(PUBLIC, email=["a@uni.example"], email_verified=True) == 403
            assert status(PUBLIC, sign_up_domain="uni.example") == 403
            assert status(OWN) == 200
        server.shutdown()
    database.execute("delete from core.issuer_keys")
