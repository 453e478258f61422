"""The keys that sign our access tokens: a folder with one file per key.

`saferoute keys rotate` writes the folder, and API processes reload it. Each file is a private JSON
Web Key (Ed25519) with `signs_from`, the Unix time at which it starts signing. For a new key that
time is in the future, so that verifiers can fetch the key before it is used. A replaced key stays
published until the last token that it signed has expired.
"""

import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from typing import Any

import jwt
import orjson
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from common.system import listings
from common.system.paths import HOME

ALGORITHM = "EdDSA"
TOKEN_LIFETIME = 15 * 60
"""Seconds an access token is valid."""
PUBLISHED_BEFORE = 10 * 60
"""Seconds between publishing a key and first signing with it.

The delay lets the key reach verifiers that cache the key set, and hosts that have a copy of the key
folder.
"""
_CLOCK_SKEW_S = 60  # Extra seconds that a replaced key stays published, to allow for clock skew.
_algorithm = jwt.algorithms.OKPAlgorithm()


@dataclass(frozen=True)
class SigningKey:
    """A signing key, as read from one file in the key folder."""

    kid: str
    """The key id, which is the key's JWK thumbprint (RFC 7638)."""
    signs_from: int
    """The Unix time from which this key signs tokens."""
    private: Ed25519PrivateKey

    @property
    def public_jwk(self) -> dict[str, Any]:
        """The public key as a JWK."""
        public = _algorithm.to_jwk(self.private.public_key(), as_dict=True)
        return {
            "kty": public["kty"],
            "crv": public["crv"],
            "x": public["x"],
            "kid": self.kid,
            "alg": ALGORITHM,
            "use": "sig",
        }


def folder(directory: Path) -> Path:
    """Return the path of the key folder. A relative `directory` is resolved against `HOME`."""
    return HOME / directory


def read(directory: Path) -> list[SigningKey]:
    """Return a folder's keys, sorted by `signs_from`. Raises ValueError or OSError."""
    return in_order(map(read_file, files(directory)))


def files(directory: Path) -> list[Path]:
    """Return a folder's key files. Raises OSError."""
    return listings.inside(folder(directory), "*.jwk")


def in_order(keys: Iterable[SigningKey]) -> list[SigningKey]:
    """Return the keys sorted by `signs_from`, as `signing` and `published` need them."""
    return sorted(keys, key=lambda key: (key.signs_from, key.kid))


def signing(keys: Sequence[SigningKey], now: float) -> SigningKey | None:
    """Return the key to sign with: the newest active one, or the earliest if none is active yet."""
    ready = [key for key in keys if key.signs_from <= now]
    return ready[-1] if ready else next(iter(keys), None)


def published(keys: Sequence[SigningKey], now: float) -> list[SigningKey]:
    """Return the keys to publish. A replaced key is left out once all its tokens have expired."""
    followers = [*keys[1:], None]
    return [
        key
        for key, follower in zip(keys, followers, strict=False)
        if follower is None or now < follower.signs_from + TOKEN_LIFETIME + _CLOCK_SKEW_S
    ]


def add(directory: Path) -> SigningKey:
    """Write a new key, delete expired keys, and return the new key.

    The new key starts signing after `PUBLISHED_BEFORE` seconds, or at once if the folder had no
    keys.
    """
    place = folder(directory)
    place.mkdir(parents=True, exist_ok=True, mode=0o700)
    now = int(time.time())
    keys = read(directory)
    private = Ed25519PrivateKey.generate()
    jwk = _algorithm.to_jwk(private, as_dict=True)
    kid = _thumbprint(jwk)
    key = SigningKey(kid, now + PUBLISHED_BEFORE if keys else now, private)
    text = orjson.dumps({**jwk, "kid": kid, "signs_from": key.signs_from})
    draft = place / f"{kid}.draft"
    draft.touch(mode=0o600)
    draft.write_bytes(text)
    draft.replace(place / f"{kid}.jwk")
    for retired in set(keys) - set(published(keys, now)):
        (place / f"{retired.kid}.jwk").unlink(missing_ok=True)
    return key


def read_file(path: Path) -> SigningKey:
    """Return the key in a file. Raises OSError, ValueError or KeyError."""
    content = orjson.loads(path.read_bytes())
    private = _algorithm.from_jwk(content)
    if not isinstance(private, Ed25519PrivateKey):
        raise ValueError(f"The signing key {path.name} is not a private Ed25519 key. Remove it.")
    return SigningKey(_thumbprint(content), int(content["signs_from"]), private)


def _thumbprint(jwk: dict[str, Any]) -> str:
    """Return the JWK thumbprint (RFC 7638): the SHA-256 of the required members, sorted by name."""
    members = {name: jwk[name] for name in ("crv", "kty", "x")}
    return jwt.utils.base64url_encode(sha256(orjson.dumps(members)).digest()).decode()
