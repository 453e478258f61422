"""The backup destination of a local installation: its own disk, a mounted folder, S3 or SSH.

pgBackRest writes to folders and to S3 itself. Debian 12's pgBackRest has no SFTP support, so for an
SSH destination it writes to a local repository, which rsync copies to the other machine every
minute (deploy/local/mirror.sh). The repository is encrypted before it leaves this machine.
"""

import os
import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

from common.settings.addresses import backup_place
from common.system import edited_files
from common.system.paths import FILES
from ops.servers import private, programs
from ops.shared.errors import OperatorError

MIRROR = FILES / "deploy" / "local" / "mirror.sh"
SETTING = "SAFEROUTE_BACKUP_TO"
OPTION_PREFIX = "PGBACKREST_REPO1_"
"""Settings whose names have this prefix are passed to pgBackRest as repository options."""
_S3_NEEDS = {
    "s3-endpoint": "--s3-endpoint",
    "s3-key": f"{OPTION_PREFIX}S3_KEY in the environment",
    "s3-key-secret": f"{OPTION_PREFIX}S3_KEY_SECRET in the environment",
}


@dataclass(frozen=True)
class Destination:
    """Where backups go: the value of --backup-to (`url`), and pgBackRest options (`given`)."""

    url: str = "local"
    given: Mapping[str, str] = field(default_factory=dict, repr=False)

    def __post_init__(self) -> None:
        """Reject an invalid destination."""
        try:
            backup_place(self.url)
        except ValueError as error:
            raise OperatorError(str(error)) from None

    @property
    def is_mirrored(self) -> bool:
        """Whether the repository is local, and is copied to another machine."""
        return self.url.startswith("ssh://")

    @property
    def path(self) -> Path | None:
        """The repository's path in the mounted folder or S3 bucket. It is None if the repository is
        in the installation's own folder, as it is for `local` and for SSH.
        """
        if self.url == "local" or self.is_mirrored:
            return None
        return Path(urlsplit(self.url).path or "/")

    @property
    def options(self) -> dict[str, str]:
        """Options of pgBackRest's repository, without their prefix `repo1-`."""
        if not self.url.startswith("s3://"):
            return {}
        if lacking := [how for name, how in _S3_NEEDS.items() if not self.given.get(name)]:
            raise OperatorError(f"backups to S3 need {' and '.join(lacking)}")
        # Default to path-style URLs, because not every S3 provider has a domain for each bucket.
        usual = {"s3-region": "us-east-1", "s3-uri-style": "path"}
        return {**usual, **self.given, "type": "s3", "s3-bucket": urlsplit(self.url).netloc}


def read(known: Mapping[str, str]) -> Destination:
    """Build the `Destination` from the settings of a local installation."""
    given = {
        key.removeprefix(OPTION_PREFIX).lower().replace("_", "-"): value
        for key, value in known.items()
        if key.startswith(OPTION_PREFIX)
    }
    return Destination(known.get(SETTING, "local"), given)


@dataclass(frozen=True)
class Mirror:
    """The copy of the backup repository that rsync keeps on another machine."""

    folder: Path
    """The local folder that holds `repository` and the settings of mirror.sh."""

    @property
    def copied_at(self) -> datetime | None:
        """The time at which the last successful copy ended, or None if no copy has
        succeeded yet.
        """
        stamp = self.folder / "mirrored"
        return datetime.fromtimestamp(stamp.stat().st_mtime, UTC) if stamp.exists() else None

    @property
    def is_set_up(self) -> bool:
        """Whether the repository has a mirror."""
        return (self.folder / "mirror.path").exists()

    def connect(self, url: str, key: Path | None, *, fetch: bool) -> None:
        """Set up mirroring to the folder at the SSH `url`.

        With `fetch`, copy the backups in that folder to this machine. Without it, the folder must
        be empty, and is marked as belonging to this server. If either step fails, the previous
        mirror settings are restored.
        """
        parts, kept_key = urlsplit(url), self.folder / "mirror.key"
        if key is None and not kept_key.exists():
            raise OperatorError(f"{url} needs --backup-ssh-key, a private key without a password")
        wanted = {
            kept_key: edited_files.read_text(key or kept_key),
            self.folder / "mirror.ssh": (
                f"HostName {parts.hostname}\nUser {parts.username}\nPort {parts.port or 22}\n"
            ),
            self.folder / "mirror.path": parts.path.rstrip("/"),
        }
        before = {path: path.read_text() for path in wanted if path.exists()}
        identity = self.folder / "repository" / "server.id"
        if not identity.exists():
            private.write(identity, secrets.token_hex(16), "postgres")
        for path, text in wanted.items():
            private.write(path, text, "postgres")
        try:
            self.run("fetch" if fetch else "claim", f"backups cannot use {url}")
        except OperatorError:
            self.disconnect()
            for path, text in before.items():
                private.write(path, text, "postgres")
            raise
        (self.folder / "mirrored").unlink(missing_ok=True)

    def disconnect(self) -> None:
        """Delete the mirror's settings and SSH key. The copy on the other machine stays."""
        for name in ("mirror.path", "mirror.ssh", "mirror.key"):
            (self.folder / name).unlink(missing_ok=True)

    def run(self, action: str, failure: str) -> None:
        """Run an action of mirror.sh as the user who owns the repository."""
        script, env = MIRROR.read_text(), {"PATH": os.environ["PATH"]}
        # Pass the script as text, because the user `postgres` may be unable to read its file.
        command = ["sh", "-c", script, "mirror", action]
        programs.run(command, failure, user="postgres", env=env, folder=self.folder)
