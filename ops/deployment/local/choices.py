"""Apply the options of `saferoute stack up` to a local installation, or none if a check fails."""

import os
import re
import shutil
from dataclasses import dataclass, field
from pathlib import Path

from common.settings import Settings, environment_file, settings
from common.settings.file import SettingsFileError, read
from ops.database.backups import destination
from ops.deployment.local import backups, certificates, environment, preflight, public, scaling
from ops.deployment.local.profile import NAMES, Profile, open_profile, refuse_anothers_folder
from ops.servers.ports import refuse_taken_ports
from ops.shared import settings_file
from ops.shared.errors import OperatorError

_HOSTS = "SAFEROUTE_DATABASE_HOSTS"
_ANALYSTS = "SAFEROUTE_ANALYST_ADDRESS"
_REDIS = "SAFEROUTE_REDIS_HOSTS"
_MACHINE_SPECIFIC = (
    *(_HOSTS, NAMES, _ANALYSTS, _REDIS, "SAFEROUTE_SERVERS", "SAFEROUTE_BACKUP_CONFIG"),
    *("SAFEROUTE_SIGNING_KEYS_DIRECTORY", "SAFEROUTE_ARCHIVE_DIRECTORY"),
    *("SAFEROUTE_API_PROCESSES", "SAFEROUTE_DATABASE_CONNECTIONS", "SAFEROUTE_PROCESSES"),
    *(scaling.APPLIED, scaling.SUGGESTED),
)


@dataclass(frozen=True)
class Choices:
    """The options of `saferoute stack up` that are saved in the installation's settings file."""

    site: public.Options = field(default_factory=public.Options)
    full_size: bool = False
    analysts: bool = False
    backup_to: str | None = None
    s3_endpoint: str | None = None
    s3_region: str | None = None
    ssh_key: Path | None = None
    from_backup: Path | None = None

    def __post_init__(self) -> None:
        """Reject an invalid backup destination or an unusable file before anything is changed."""
        if self.backup_to is not None:
            destination.Destination(self.backup_to)
        for path in (self.ssh_key, self.from_backup):
            if path and not path.is_file():
                raise OperatorError(f"{path} is not a file. Check the path.")
        try:
            old = read(self.from_backup) if self.from_backup else {}
        except SettingsFileError as error:
            raise OperatorError(
                f"--from-backup needs the saferoute.env of a server. {error}"
            ) from None
        if self.from_backup and destination.SETTING not in old:
            raise OperatorError(
                f"{self.from_backup} names no backup destination. --from-backup needs the "
                "saferoute.env of a server that was set up with --backup-to."
            )

    @property
    def makes_server(self) -> bool:
        """Whether these options ask for a public server."""
        old = environment.read(self.from_backup) if self.from_backup else {}
        return self.site.url is not None or public.read(old) is not None

    @property
    def backup_settings(self) -> dict[str, str]:
        """The settings that these options, and the environment, give for the backups' place."""
        prefix = destination.OPTION_PREFIX
        given = {
            destination.SETTING: self.backup_to,
            f"{prefix}S3_ENDPOINT": self.s3_endpoint,
            f"{prefix}S3_REGION": self.s3_region,
        }
        options = {key: value for key, value in os.environ.items() if key.startswith(prefix)}
        return (options if self.backup_to else {}) | {k: v for k, v in given.items() if v}


def apply(choices: Choices) -> Profile:
    """Save the options in the settings file, check that they work, and return the `Profile`.

    If a check fails, restore the previous settings.
    """
    file = environment_file()
    refuse_anothers_folder(file)
    settings_file.refuse_to_apply_faults()
    before = environment.read(file)
    wanted = _settings(choices, before)
    if wanted == before and public.read(before) is None:
        preflight.check_secrets(profile := open_profile())
        return profile
    earlier = set(file.parent.iterdir()) if file.parent.exists() else None
    file.parent.mkdir(parents=True, exist_ok=True)
    environment.write(file, wanted)
    try:
        profile = open_profile()
        _check_choices(profile, choices)
    except BaseException:
        if before:
            environment.write(file, before)
        else:
            _discard(file, earlier)
        raise
    return profile


def _check_choices(profile: Profile, choices: Choices) -> None:
    if not profile.supervisor.runs:
        refuse_taken_ports(profile.ports_of(profile.programs), wait_s=0)
    elif profile.public and (current := profile.gateway.configuration).exists():
        ports, text = profile.public.ports.items(), current.read_text()
        new = {name: port for name, port in ports if not re.search(rf"listen \S+:{port}\b", text)}
        refuse_taken_ports(new, wait_s=0)
    restores = choices.from_backup is not None and not profile.primary.server.exists
    certificates.provide(profile)
    backups.try_destination(profile, choices.ssh_key, restores=restores)
    preflight.check_secrets(profile)


def _discard(file: Path, earlier: set[Path] | None) -> None:
    """Remove the files that the first `saferoute stack up` created before it failed.

    `earlier` holds the paths that were already in the settings folder, and these are kept. If the
    folder did not exist before, `earlier` is None and the folder itself is removed too.
    """
    if servers := environment.read(file).get("SAFEROUTE_SERVERS"):
        shutil.rmtree(servers, ignore_errors=True)
    for path in set(file.parent.iterdir()) - (earlier or set()):
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()
    if earlier is None:
        file.parent.rmdir()


def _settings(choices: Choices, known: dict[str, str]) -> dict[str, str]:
    is_new = "SAFEROUTE_SERVERS" not in known
    if choices.from_backup:
        old = environment.read(choices.from_backup)
        name = "SAFEROUTE_BACKUP_PASSPHRASE"
        if is_new:
            known = {key: value for key, value in old.items() if key not in _MACHINE_SPECIFIC}
        elif known[name] != old.get(name):
            raise OperatorError(
                "--from-backup needs a new server, but this one already has data. To restore this "
                "server, use `saferoute restore`."
            )
    wanted = choices.site.applied(known) | choices.backup_settings
    if public.read(wanted) is not None:
        # Copy the SAFEROUTE_ environment variables into the settings file, because the systemd
        # service will not inherit them from this shell.
        names = [f"SAFEROUTE_{name.upper()}" for name in Settings.model_fields]
        wanted |= {name: os.environ[name] for name in names if name in os.environ}
        if is_new and not choices.full_size:
            wanted = _small(settings()) | wanted
        elif choices.full_size and "," not in wanted.get(_REDIS, ","):
            raise OperatorError(
                "--full-size works only for a new server. To extend this one, use `saferoute "
                "replicas add` and --analysts."
            )
    if choices.analysts and wanted.get(_ANALYSTS) in wanted.get(_HOSTS, "").split(","):
        ports = [int(address.rpartition(":")[2]) for address in wanted[_HOSTS].split(",")]
        wanted[_ANALYSTS] = f"127.0.0.1:{max(ports[0] + 2, max(ports) + 1)}"
    return wanted


def _small(values: Settings) -> dict[str, str]:
    """Return the settings for a small server, with one Redis and one PostgreSQL server.

    Analysts connect to the primary, because there is no standby for them.
    """
    primary, redis = values.database_hosts.split(",")[0], values.redis_hosts.split(",")[0]
    count = os.environ.get(_HOSTS, primary).count(",") + 1
    names = ",".join(("primary", "replica")[:count])
    return {_HOSTS: primary, NAMES: names, _ANALYSTS: primary, _REDIS: redis}
