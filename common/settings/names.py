"""The names of all settings, and the recognition of a name that has been mistyped."""

from collections.abc import Mapping
from difflib import SequenceMatcher

from pydantic_settings import BaseSettings

PREFIX = "SAFEROUTE_"
_READ_ELSEWHERE = (
    *("ENV_FILE", "ADMIN_URL", "SERVERS", "SERVER_NAMES", "GATEWAY_HOST"),
    *("HTTPS", "CERTIFICATE_FOLDER", "FRONT_PROXIES", "ACME_URL", "ACME_EMAIL", "ACME_CA"),
    *("APPLIED_PROCESSES", "SUGGESTED_CONNECTIONS", "TLS_PROXIES"),
)
"""The settings that commands read by themselves, and that are not fields of `Settings`."""
OF_OTHERS = ("PGBACKREST_", f"{PREFIX}TEST", f"{PREFIX}SHARED")
"""Names that begin like this are read by pgBackRest or the tests, and we have no list of them."""
_MIN_SIMILARITY = 0.75
_MIN_SIMILARITY_WITH_SAME_VALUE = 0.5


def known(model: type[BaseSettings]) -> set[str]:
    """Return the variables of all settings."""
    return {PREFIX + name.upper() for name in (*model.model_fields, *_READ_ELSEWHERE)}


def meant(unknown: str, value: str, missing: Mapping[str, str]) -> str | None:
    """Return the setting that an unknown name was probably meant to be, or None.

    `missing` has the settings that have disappeared, with their earlier values.
    """
    scores = {name: _similarity(unknown, name) for name in missing}
    for name in sorted(scores, key=scores.__getitem__, reverse=True):
        has_same_value = bool(value) and value == missing[name]
        least = _MIN_SIMILARITY_WITH_SAME_VALUE if has_same_value else _MIN_SIMILARITY
        # If the `=` is missing, the name runs on into a value that has one.
        if scores[name] >= least or unknown.startswith(name):
            return name
    return None


def _similarity(unknown: str, name: str) -> float:
    """Return a number from 0 to 1. The prefix is left out, because it makes all names alike."""
    # The prefix itself may be missing, mistyped, or split in two words.
    endings = (unknown.split("_", words)[-1] for words in range(3))
    return max(SequenceMatcher(None, each, name.removeprefix(PREFIX)).ratio() for each in endings)
