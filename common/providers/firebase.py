"""A Firebase service account's key file, for the workers and for `saferoute check`."""

import json
import time
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

import jwt
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key

_SCOPE = "https://www.googleapis.com/auth/firebase.messaging"
_AUDIENCE = "https://oauth2.googleapis.com/token"
_GRANT = "urn:ietf:params:oauth:grant-type:jwt-bearer"
# The longest lifetime that Google accepts for the signed JWT that we exchange for an access token.
_ASSERTION_S = 3600


class KeyFileError(Exception):
    """The key file cannot be read, or is not that of a service account."""


@dataclass(frozen=True, slots=True)
class Account:
    """A service account and its key."""

    project_id: str
    email: str
    token_url: str
    key_id: str
    key: RSAPrivateKey = field(repr=False)

    def send_url(self, fcm_url: str) -> str:
        """Return the address at which this account's project accepts messages."""
        return f"{fcm_url.rstrip('/')}/v1/projects/{quote(self.project_id, safe='')}/messages:send"

    def token_request(self) -> dict[str, str]:
        """Return the form that `token_url` exchanges for an access token (RFC 7523)."""
        now = int(time.time())
        claims = {"iss": self.email, "scope": _SCOPE, "aud": _AUDIENCE}
        assertion = jwt.encode(
            {**claims, "iat": now, "exp": now + _ASSERTION_S},
            jwt.Key.load(self.key, "RS256"),
            headers={"kid": self.key_id},
        )
        return {"grant_type": _GRANT, "assertion": assertion}


def read_account(path: Path) -> Account:
    """Read a key file. Raises KeyFileError."""
    try:
        given = json.loads(path.read_bytes())
        key = load_pem_private_key(given["private_key"].encode(), None)
        names = ("project_id", "client_email", "token_uri", "private_key_id")
        project_id, email, token_url, key_id = (str(given[name]) for name in names)
    except OSError as error:
        raise KeyFileError(
            f"SAFEROUTE_FCM_SERVICE_ACCOUNT cannot be read: {error.strerror}"
        ) from None
    except ValueError, LookupError, TypeError, AttributeError:
        key = None
    if not isinstance(key, RSAPrivateKey):
        raise KeyFileError("SAFEROUTE_FCM_SERVICE_ACCOUNT is not a service account's key file")
    return Account(project_id, email, token_url, key_id, key)
