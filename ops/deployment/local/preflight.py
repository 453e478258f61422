"""Find the mistakes in secrets and settings that would stop a command halfway."""

import psycopg

from ops.database.backups import archiving, passphrase
from ops.deployment.local.profile import Profile
from ops.shared import logins
from ops.shared.errors import OperatorError

_UNUSABLE = {"replicator_password": " \t\n'\\", "redis_password": '\n"\\'}
"""The characters that would end each password early in its server's configuration file."""


def check_secrets(profile: Profile) -> None:
    """Raise OperatorError if a secret of the settings cannot be applied."""
    for role in ("admin", "owner", "authenticator", "worker", "analyst"):
        logins.password(f"{role}_password")
    for name, characters in _UNUSABLE.items():
        if set(logins.password(name)) & set(characters):
            raise OperatorError(
                f"SAFEROUTE_{name.upper()} must not contain spaces, quotes or backslashes. Choose "
                "another password."
            )
    if profile.makes_backups:
        archiving.check_passphrase(profile.servers, profile.primary.server, profile.destination)
    _primary_answers(profile)


def check_restart(profile: Profile) -> None:
    """Raise OperatorError if the servers would not start again once they are stopped."""
    check_secrets(profile)
    # The files of a primary that does not answer may be too damaged to be parsed.
    if _primary_answers(profile):
        profile.primary.server.check_settings()
    if profile.redis[0].data.exists() and (mistake := profile.redis[0].mistake()):
        raise OperatorError(f"Redis would not start with {mistake}. Correct that file.")


def _primary_answers(profile: Profile) -> bool:
    """Return whether the primary is up. Raise OperatorError if it rejects our password."""
    where = logins.server_conninfo(profile.primary.server.port)
    try:
        return profile.supervisor.runs and logins.answers(where)
    except psycopg.OperationalError as error:
        raise OperatorError(
            "PostgreSQL rejects SAFEROUTE_ADMIN_PASSWORD, so nothing was changed. Put the old one "
            f"back, and follow {passphrase.PAGE}. If it is lost, run `saferoute stack down`, "
            "and then this command again."
        ) from error
