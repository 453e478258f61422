"""Access tokens for the platform's own programs: `saferoute token` and the self-test."""

import time
import uuid
from collections.abc import Mapping

import jwt

from common.security import signing_keys
from common.settings import Settings


def sign(known: Settings, claims: Mapping[str, object], lifetime_s: int) -> str | None:
    """Return a token with these claims, or None if there is nothing to sign with.

    It is signed with the HS256 secret if one is set, and otherwise with the current signing key.
    Raises OSError or ValueError if the keys cannot be read.
    """
    now = int(time.time())
    timed = {**claims, "iat": now, "exp": now + lifetime_s}
    if known.jwt_audience is not None:
        timed["aud"] = known.jwt_audience
    if known.jwt_secret is not None:
        return jwt.encode(timed, jwt.Key.load(known.jwt_secret.get_secret_value(), "HS256"))
    key = signing_keys.signing(signing_keys.read(known.signing_keys_directory), now)
    if key is None:
        return None
    ours = {"iss": known.issuer, "aud": "saferoute", "sub": str(uuid.uuid4()), **timed}
    return jwt.encode(
        ours, jwt.Key.load(key.private, signing_keys.ALGORITHM), headers={"kid": key.kid}
    )
