"""Our own access tokens. They are signed with keys from a folder that is reread when it changes."""

import logging
import time
import uuid
from pathlib import Path

import jwt
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from api.shared.errors import unavailable
from common.security import signing_keys
from common.security.signing_keys import ALGORITHM, TOKEN_LIFETIME, SigningKey
from common.settings import Settings

ROLE = "authenticated"
AUDIENCE = "saferoute"
"""The audience of our tokens if the settings name none."""
_SCAN_EVERY = 1.0  # minimum seconds between two scans of the folder

logger = logging.getLogger("saferoute.api")


class Signing:
    """Signs access tokens, and provides the public keys that verify them."""

    def __init__(self, settings: Settings) -> None:
        """Take the issuer, audience and key folder from the settings. Keys are loaded
        on first use.
        """
        self.issuer = settings.issuer
        self.audience = settings.jwt_audience or AUDIENCE
        self._signs_people_in = settings.session_secret is not None
        self._folder = signing_keys.folder(settings.signing_keys_directory)
        self._keys: list[SigningKey] = []
        self._files: dict[Path, SigningKey] = {}
        self._failure: str | None = None
        self._scanned_at = float("-inf")

    @property
    def is_ready(self) -> bool:
        """Whether there is a key to sign with."""
        return bool(self._current())

    def token(self, user_id: str, session_id: str) -> str | None:
        """Return an access token for a person, or None if there is no signing key."""
        now = int(time.time())
        key = signing_keys.signing(self._current(), now)
        if key is None:
            return None
        claims = {
            "iss": self.issuer,
            "aud": self.audience,
            "sub": user_id,
            "role": ROLE,
            "sid": session_id,
            "iat": now,
            "exp": now + TOKEN_LIFETIME,
            "jti": str(uuid.uuid4()),
        }
        return jwt.encode(claims, jwt.Key.load(key.private, ALGORITHM), headers={"kid": key.kid})

    def verifying(self, kid: object) -> Ed25519PublicKey | None:
        """Return the published public key with this id, or None.

        Raise RequestError with 503 if the key may be one that cannot be read. Clients retry that,
        while a 401 would make them give up an SOS.
        """
        known = self._current()
        may_lack_keys = self._failure or (self._signs_people_in and not known)
        if may_lack_keys and all(key.kid != kid for key in known):
            raise unavailable("Cannot read the keys that verify tokens. Retry later.", "PGRST301")
        keys = signing_keys.published(known, time.time())
        return next((key.private.public_key() for key in keys if key.kid == kid), None)

    def key_set(self) -> dict[str, object]:
        """Return the body of `/.well-known/jwks.json`, including upcoming and retired keys."""
        keys = signing_keys.published(self._current(), time.time())
        return {"keys": [key.public_jwk for key in keys]}

    def _current(self) -> list[SigningKey]:
        """Return the folder's keys, after a look for files that were added or removed."""
        if time.monotonic() - self._scanned_at > _SCAN_EVERY:
            self._scanned_at = time.monotonic()
            self._failure = None
            self._scan()
            self._keys = signing_keys.in_order(self._files.values())
            if self._failure:
                logger.error(
                    "[signing.keys_unreadable] Could not read the keys that sign access tokens "
                    "(%s). Check the files in SAFEROUTE_SIGNING_KEYS_DIRECTORY.",
                    self._failure,
                )
        return self._keys

    def _scan(self) -> None:
        """Load new files, and forget a key only if the folder was listed and lacks its file."""
        try:
            if self._files:
                self._folder.stat()  # A folder that has vanished may only be unmounted.
            paths = signing_keys.files(self._folder)
        except OSError as error:
            self._failure = type(error).__name__
            return
        # Key files are never edited, so each is read once.
        self._files = {path: key for path, key in self._files.items() if path in paths}
        for path in set(paths) - self._files.keys():
            try:
                self._files[path] = signing_keys.read_file(path)
            except (OSError, ValueError, KeyError, jwt.PyJWTError) as error:
                self._failure = type(error).__name__
