"""A cluster's passwords, generated once and stored in a file that only its owner can read."""

import json
import tarfile
from contextlib import suppress
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from secrets import token_urlsafe

from common.system import edited_files
from ops.database.backups import passphrase
from ops.database.backups.pgbackrest import Repository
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
        given = json.loads(edited_files.read_text(path)) if path.exists() else {}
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


def refuse_untried_passphrase(folder: Path, config: Path) -> None:
    """Raise OperatorError if the hosts' tar files have another backup passphrase in `config`.

    This machine cannot try a passphrase on the repository, and unpacking would replace the old one.
    """
    wanted = f"repo1-cipher-pass={known(folder).backup}\n".encode()
    for archive in sorted(folder.glob("*.tar")):
        # A gateway's file has no passphrase, and an interrupted one is written again.
        with suppress(KeyError, tarfile.ReadError), tarfile.open(archive) as tar:
            file = tar.extractfile(str(config.relative_to("/")))
            if file and wanted not in file.read():
                raise _refusal(folder, archive)


def refuse_wrong_passphrase(folder: Path, config: Path) -> None:
    """Raise OperatorError if a new passphrase does not open a simulated cluster's backups."""
    wanted, repository = known(folder).backup, Repository(config)
    if (
        config.exists()
        and repository.passphrase != wanted
        and not passphrase.fits(repository, wanted)
    ):
        raise _refusal(folder, config)


def _refusal(folder: Path, holder: Path) -> OperatorError:
    return OperatorError(
        f"The entry `backup` in {folder / _NAME} differs from the backup passphrase in {holder}, "
        f"so no host's files were changed. Put the old one back, or follow {passphrase.PAGE}."
    )


def _names() -> list[str]:
    return [each.name for each in fields(Secrets)]
