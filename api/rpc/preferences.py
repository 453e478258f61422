"""The `Prefer` header: https://docs.postgrest.org/en/stable/references/api/preferences.html."""

from dataclasses import dataclass

from api.shared.errors import RequestError

_VALUES = {
    "handling": ("strict", "lenient"),
    "count": ("exact", "planned", "estimated"),
    "tx": ("commit", "rollback"),
    "return": ("representation", "minimal", "headers-only"),
    "missing": ("default", "null"),
    "resolution": ("merge-duplicates", "ignore-duplicates"),
}
"""The valid values of each preference. `return`, `missing` and `resolution` apply only to table
writes, so they are accepted but ignored.
"""


@dataclass(frozen=True, slots=True)
class Preferences:
    """The parsed `Prefer` header."""

    applied: bytes = b""
    """The value of the `Preference-Applied` response header."""
    counts: bool = False
    """Whether to report the total number of rows."""
    is_undone: bool = False
    """Whether to roll back the call's writes before responding."""
    timezone: str | None = None
    most_rows: int | None = None
    """The `max-affected` limit: a call that returns more rows fails."""


NO_PREFERENCES = Preferences()


def preferences(prefer: bytes) -> Preferences:
    """Parse the header. With `handling=strict`, raise PGRST122 for unknown preferences."""
    found: dict[str, str] = {}
    unknown = []
    for preference in prefer.decode("latin-1").split(","):
        name, _, value = preference.strip().partition("=")
        is_known = value in _VALUES.get(name, ()) or _is_valid_free_form(name, value)
        if is_known:
            found.setdefault(name, value)
        elif preference.strip():
            unknown.append(preference.strip())
    is_strict = found.get("handling") == "strict"
    if unknown and is_strict:
        raise RequestError(
            400,
            "PGRST122",
            "Invalid preferences given with handling=strict",
            f"Invalid preferences: {', '.join(unknown)}",
        )
    if not is_strict:
        found.pop("max-affected", None)
    order = ("count", "tx", "handling", "timezone", "max-affected")
    applied = ", ".join(f"{name}={found[name]}" for name in order if name in found)
    most = found.get("max-affected")
    return Preferences(
        applied.encode("latin-1"),
        # `estimated` also gets an exact count. That is cheaper here: the function has already
        # returned all rows, while an estimate would need a second query plan.
        counts=found.get("count") in ("exact", "estimated"),
        is_undone=found.get("tx") == "rollback",
        timezone=found.get("timezone"),
        most_rows=None if most is None else int(most),
    )


def _is_valid_free_form(name: str, value: str) -> bool:
    if name == "max-affected":
        return value.isdecimal() and len(value) < 10
    return name == "timezone" and value != ""
