"""Check and change the passphrase of a backup repository.

pgBackRest encrypts only two index files with the passphrase, and they hold the keys of all other
files. Re-encrypting the two index files therefore changes the passphrase of every backup.
"""

from contextlib import suppress
from dataclasses import replace

from common.settings import settings
from ops.database.backups.pgbackrest import STANZA, BackupError, Repository
from ops.servers import private
from ops.shared.errors import OperatorError

PAGE = "docs/how-to/change-secrets.md"
_EXIT_INVALID_COMMAND = 48
_INDEXES = (f"archive/{STANZA}/archive.info", f"backup/{STANZA}/backup.info")


def fits(repository: Repository, passphrase: str) -> bool:
    """Return whether the passphrase opens the repository, or the repository is still empty.

    Raises BackupError if the repository cannot be reached.
    """
    return _is_empty(repository) or _read(repository, _INDEXES[0], passphrase) is not None


def mismatch(repository: Repository) -> str | None:
    """Return a complaint if the settings have another passphrase than the one in use."""
    wanted = settings().backup_passphrase
    if not wanted or wanted.get_secret_value().strip() == repository.passphrase:
        return None
    return (
        "SAFEROUTE_BACKUP_PASSPHRASE is not the passphrase of the backups, so a copy of the "
        f"settings cannot restore them. Put back the one in {repository.config}, or run "
        "`saferoute backup --new-passphrase`."
    )


def refuse_malformed(passphrase: str) -> None:
    """Raise OperatorError if pgBackRest's configuration file cannot hold this passphrase."""
    if passphrase != passphrase.strip() or not passphrase.isprintable():
        raise OperatorError(
            "SAFEROUTE_BACKUP_PASSPHRASE must be one line, without spaces at its ends. Correct it."
        )


def change(repository: Repository, new: str) -> None:
    """Give the repository and its configuration file a new passphrase. It is safe to repeat.

    pgBackRest reads an index's copy if the index is unreadable. The copies change before the
    configuration and the indexes after it, so archiving goes on even if this is interrupted.
    """
    refuse_malformed(new)
    _require_repo_put(repository)
    old, config = repository.passphrase, repository.config
    with repository.lock():
        texts = {name: _read(repository, name, old, new) for name in _INDEXES}
        if None in texts.values():
            raise OperatorError(
                f"{repository.location} opens with neither SAFEROUTE_BACKUP_PASSPHRASE nor the "
                f"passphrase in {config}, and was not changed. See `saferoute backup health`."
            )

        def write(passphrase: str, suffix: str) -> None:
            for name, text in texts.items():
                _using(repository, passphrase).run("repo-put", name + suffix, stdin=text)

        # After an interrupted change, only the copies may have the configured passphrase.
        if not fits(repository, new):
            write(old, "")
        write(new, ".copy")
        text = config.read_text().replace(f"cipher-pass={old}", f"cipher-pass={new}")
        private.write(config, text, config.owner())
        write(new, "")


def _require_repo_put(repository: Repository) -> None:
    """Refuse a pgBackRest without `repo-put`. No documented command can rewrite an index."""
    try:
        repository.run("help", "repo-put")
    except BackupError as error:
        if error.code == _EXIT_INVALID_COMMAND:
            raise OperatorError(
                "This version of pgBackRest cannot change the passphrase of existing backups, so "
                f"nothing was changed. Put back the passphrase in {repository.config}, or begin an "
                f"empty repository with the new one ({PAGE})."
            ) from error


def _is_empty(repository: Repository) -> bool:
    with suppress(PermissionError):  # A share may admit only the user postgres.
        if repository.folder and not (repository.folder / "archive").exists():
            return True
    return "archive.info" not in repository.run("repo-ls", "--io-timeout=10", f"archive/{STANZA}")


def _read(repository: Repository, index: str, *passphrases: str) -> str | None:
    """Return the text of an index or its copy, or None if none of the passphrases opens them."""
    for name in (index, f"{index}.copy"):
        for passphrase in passphrases:
            with suppress(BackupError):
                text = _using(repository, passphrase).run("repo-get", name)
                # One wrong passphrase in 256 yields random bytes instead of an error.
                if "backrest-checksum=" in text:
                    return text
    return None


def _using(repository: Repository, passphrase: str) -> Repository:
    variables = {**repository.variables, "PGBACKREST_REPO1_CIPHER_PASS": passphrase}
    return replace(repository, variables=variables)
