"""The settings of backups. They are part of `common.settings.Settings`."""

from pathlib import Path
from typing import Annotated

from pydantic import AfterValidator, BaseModel, Field, SecretStr

from common.settings.addresses import backup_place


class BackupSettings(BaseModel):
    """Where backups go, how they are encrypted, and how long they are kept."""

    backup_config: Path | None = Field(
        default=None,
        description="Configuration file of pgBackRest, on hosts with a PostgreSQL server. The "
        "local profile has its own.",
    )
    backup_passphrase: SecretStr | None = Field(
        default=None,
        min_length=20,
        description="Encrypts backups and the WAL archive. Keep a copy elsewhere: without it "
        "backups are useless.",
    )
    backup_days: int = Field(
        default=14,
        ge=1,
        description="Number of days that a restore can go back. Backups, and erased people in "
        "them, stay up to nine days longer.",
    )
    backup_to: Annotated[str, AfterValidator(backup_place)] = Field(
        default="local",
        description="Where one server keeps its backups. Set it with `saferoute stack up "
        "--backup-to`.",
    )
