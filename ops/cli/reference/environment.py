"""Generate environment.md, which lists all settings by subject."""

from typing import Any

from pydantic import SecretStr

from common.markdown import table
from common.settings import Settings

_HEAD = """\
# Settings: environment variables

`saferoute reference` generates this page from `common/settings/__init__.py`.

Processes read their settings when they start, so
[restart them](../how-to/upgrade.md#restart-processes-without-a-failed-call) after a change.
A setting that is not in the environment is read from the file that `SAFEROUTE_ENV_FILE` names. By
default that is `.local/saferoute.env`, which `make up` writes.

Write each line of that file as `NAME='value'`. A value in single quotes arrives unchanged, except
that `\\'` stands for a quote and `\\\\` for one backslash. In other values, `${NAME}` is replaced
by that variable, which must be set. A mistake
[does not stop alarms](../how-to/troubleshoot.md#a-setting-is-bad) if a process restarts, but
`saferoute stack up` and `saferoute roll` refuse to apply it.

A byte order mark, Windows line ends and comments in another encoding do no harm here, nor in the
providers file, the inventory, a language, or your own settings for PostgreSQL and Redis. But if a
systemd unit names a file as its `EnvironmentFile`, save it without a byte order mark.
"""
SUBJECTS = {
    "Address and web pages": (
        *("public_url", "cors_origins", "trusted_proxies", "map_style"),
        *("terms_url", "privacy_url"),
    ),
    "Monitoring": ("operator_email", "heartbeat_url", "own_monitoring"),
    "PostgreSQL": (
        *("database", "analyst", "patroni", "admin_password", "owner", "authenticator"),
        *("replicator", "worker_password", "max_re", "lag_tolerant", "pooler"),
        *("admin_url", "admin_user", "own_servers"),
    ),
    "API and live gateway": (
        *("api", "live", "admin", "gateway", "drain", "otlp", "processes"),
        "playground",
    ),
    "Accounts and tokens": ("issuer", "signing", "session", "oidc", "jw"),
    "Redis and TLS": ("redis", "tls"),
    "Workers": ("worker", "broker"),
    "Archives and backups": ("archive", "backup"),
    "Downloads of cities": ("geocoder", "map_index"),
    "Messages": (
        "providers",
        "twilio",
        "smtp",
        "mail",
        "vapid",
        "fcm",
        "ntfy",
        "telegram",
        "outbox",
        "loopback",
    ),
    "Models": ("ai",),
    "Routing": ("rout", "google"),
}
"""Maps each section heading of the page to the name prefixes of its settings. A setting goes into
the first section that matches, or under `More` if none does.
"""


def page() -> str:
    """Return the page, with the name, default and description of every setting."""
    prefix = Settings.model_config["env_prefix"]
    found: dict[str, list[tuple[object, ...]]] = {subject: [] for subject in (*SUBJECTS, "More")}
    for name, field in Settings.model_fields.items():
        subject = next((s for s, starts in SUBJECTS.items() if name.startswith(starts)), "More")
        row = (f"`{prefix}{name.upper()}`", _default(field.default), field.description)
        found[subject].append(row)
    return _HEAD + "".join(
        f"\n## {subject}\n\n{table(('variable', 'default', 'meaning'), rows)}"
        for subject, rows in found.items()
        if rows
    )


def _default(default: Any) -> str:
    if isinstance(default, SecretStr):
        default = default.get_secret_value()  # Safe to print: the default is in the source code.
    if isinstance(default, bool):
        default = str(default).lower()
    return "" if default in (None, "", ()) else f"`{default}`"
