"""Users whose tokens come from an external identity provider can raise an SOS even while that
provider's signing keys cannot be fetched.
"""

import json
import threading
import time
import uuid
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import httpx
import jwt
from cryptography.hazmat.primitives.asymmetric import ec

from tests.support.serving import serve
from tests.support.waiting import eventually

ISSUER = "https://issuer.example"
KEY = ec.generate_private_key(ec.SECP256R1())


def test_during_an_issuer_outage_a_new_process_verifies_an_sos_with_stored_keys(
    database, primary, tmp_path
) -> None:
    keys = tmp_path / "keys.json"
    keys.write_text(
        json.dumps({"keys": [jwt.algorithms.ECAlgorithm.to_jwk(KEY.public_key(), True)]})
    )
    claims = {"iss": ISSUER, "aud": "walks", "sub": "anna", "exp": time.time() + 600}
    anna = {"authorization": f"Bearer {jwt.encode(claims, jwt.Key.load(KEY, 'ES256'))}"}
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as issuer:
        threading.Thread(target=issuer.serve_forever, args=[0.01], daemon=True).start()
        url = f"http://127.0.0.1:{issuer.server_port}/keys.json"
        setting = json.dumps([{"issuer": ISSUER, "audience": "walks", "jwks_url": url}])
        start = partial(
            serve, [primary.port], "contract", primary.password, SAFEROUTE_OIDC_ISSUERS=setting
        )
        with start() as api:
            assert httpx.post(f"{api.url}/rpc/my_places", headers=anna).status_code == 200
            eventually(lambda: database.execute("select 1 from core.issuer_keys").fetchone())
        # The port stays open after the shutdown, so requests to the issuer now hang.
        issuer.shutdown()
        database.execute("update core.issuer_keys set fetched_at = now() - interval '1 day'")
        with start() as api, httpx.Client(base_url=api.url, headers=anna) as client:
            sos = {"alert_id": str(uuid.uuid4()), "lon": -77, "lat": 38}
            assert client.post("/rpc/raise_sos", json=sos).status_code == 200
            assert "issuer.fetch_failed" not in api.log.read_text(), (
                "it did not wait for the issuer"
            )
            issuer.server_close()
            assert client.post("/rpc/my_places").status_code == 503
            assert f"Could not fetch the keys of the token issuer {ISSUER}" in api.log.read_text()
