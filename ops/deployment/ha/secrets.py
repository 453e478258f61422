"""A cluster's passwords, generated once and stored in a file that only its owner can read."""

import json
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from secrets import token_urlsafe

from ops.servers import private
from ops.shared.errors import OperatorError

_NAME = "secrets.json"


@dataclass(frozen=True)
class Secrets:
    """All passwords and keys. They must never appear in logs, command lines or repositories."""

    admin: str
    owner: str
    authenticator: str
    replicator: str
    rewinder: str
    analyst: str
    worker: str
    redis: str
    patroni: str
    """The password for the endpoints of Patroni's REST API that modify the cluster."""
    jwt: str
    session: str
    backup: str
    """The passphrase that encrypts the backup repository."""


def known(folder: Path) -> Secrets:
    """Read the secrets from a folder, generating and saving any that are missing."""
    path = folder / _NAME
    try:
        given = json.loads(path.read_text()) if path.exists() else {}
        found = {name: str(given[name]) for name in _names() if name in given}
    except (ValueError, TypeError) as error:
        raise OperatorError(
            f"The cluster's password file {path} is damaged: {error}. Restore it from your copy."
        ) from error
    made = {name: token_urlsafe(32) for name in _names()}
    secrets = Secrets(**{**made, **found})
    if asdict(secrets) != given:
        private.write(path, json.dumps(asdict(secrets), indent=1))
    return secrets


def _names() -> list[str]:
    return [each.name for each in fields(Secrets)]
