"""Content negotiation: choose the response's media type from `Accept`."""

from dataclasses import dataclass

from api.shared.errors import JSON, RequestError


@dataclass(frozen=True, slots=True)
class Media:
    """A supported media type for responses."""

    kind: str
    """The output format: `json`, `one` (a single JSON object instead of an array), `csv` or
    `geojson`.
    """
    header: tuple[bytes, bytes] = JSON
    without_nulls: bool = False


def _media(kind: str, name: str, *, without_nulls: bool = False) -> Media:
    return Media(kind, (b"content-type", f"{name}; charset=utf-8".encode()), without_nulls)


AS_JSON = Media("json")
_JSON_TYPES = ("*/*", "application/*", "application/json")
_ARRAY, _OBJECT = "application/vnd.pgrst.array", "application/vnd.pgrst.object"
_STRIPPED = "nulls=stripped"
_AVAILABLE = {
    **dict.fromkeys((*_JSON_TYPES, _ARRAY, f"{_ARRAY}+json"), AS_JSON),
    **dict.fromkeys((_OBJECT, f"{_OBJECT}+json"), _media("one", f"{_OBJECT}+json")),
    "text/csv": _media("csv", "text/csv"),
    "application/geo+json": _media("geojson", "application/geo+json"),
}
_AVAILABLE_STRIPPED = {
    **dict.fromkeys(
        (_ARRAY, f"{_ARRAY}+json"),
        _media("json", f"{_ARRAY}+json;{_STRIPPED}", without_nulls=True),
    ),
    **dict.fromkeys(
        (_OBJECT, f"{_OBJECT}+json"),
        _media("one", f"{_OBJECT}+json;{_STRIPPED}", without_nulls=True),
    ),
}
_PLAIN = frozenset(name.encode() for name in _JSON_TYPES)


def media(accept: bytes | None) -> Media:
    """Return the client's preferred supported type. Raises PGRST107 if there is none."""
    if accept is None or accept in _PLAIN:
        return AS_JSON
    accepted = accept.decode("latin-1")
    for name, parameters in sorted(map(_split, accepted.split(",")), key=_quality, reverse=True):
        found = (_AVAILABLE_STRIPPED if _STRIPPED in parameters else _AVAILABLE).get(name)
        if found is not None and _quality((name, parameters)) > 0:
            return found
    raise RequestError(406, "PGRST107", f"None of these media types are available: {accepted}")


def _split(kind: str) -> tuple[str, list[str]]:
    name, *parameters = (part.strip().lower() for part in kind.split(";"))
    return name, parameters


def _quality(kind: tuple[str, list[str]]) -> float:
    """Return a media type's q value, or 1 if it is missing or invalid."""
    q_value = next((part[2:] for part in kind[1] if part.startswith("q=")), "1")
    try:
        return float(q_value)
    except ValueError:
        return 1.0
