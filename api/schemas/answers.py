"""The parts of the OpenAPI document that PostgreSQL's catalogue cannot supply, by topic.

PostgreSQL knows that a function takes or returns JSON, but not the shape of that JSON. Every module
of this package whose name ends in `_answers` describes one topic and is imported automatically. It
defines any of:

- `COMPONENTS`: named schemas. An object built with `record()` always has all its members.
- `SUBJECTS`: each function's response schema, grouped by heading of the OpenAPI document.
- `ARGUMENTS`: for each function, the schemas that replace those derived from its SQL types.
- `PATHS`: OpenAPI path items of routes that are not SQL functions.

`tests/contract/test_answers.py` compares the schemas with real responses.
"""

import importlib
import pkgutil
from typing import Any

import api.schemas
from api.schemas import arguments
from api.schemas.shapes import TEXT, list_of, record, ref
from api.schemas.types import Schema, nullable

_HEADINGS = (
    "Accounts",
    "Routes and risk",
    "Journeys",
    "Watched walks",
    "Calls for help",
    "Emergency contacts",
    "Incidents and reports",
)
"""The headings that come first in the OpenAPI document, in this order. Other headings
follow them.
"""

_TOPICS = [
    importlib.import_module(f"api.schemas.{module.name}")
    for module in pkgutil.iter_modules(api.schemas.__path__)
    if module.name.endswith("_answers")
]


def _merged(name: str, first: dict[str, dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Merge the dictionary called `name` from every `_answers` module into `first`, and return
    `first`.

    The values are dictionaries too: if a key occurs more than once, its values are merged.
    """
    for topic in _TOPICS:
        for key, members in getattr(topic, name, {}).items():
            first[key] = {**first.get(key, {}), **members}
    return first


_ERROR = record(
    code={"type": "string", "description": "SQLSTATE, SR... or PGRST..."},
    message=TEXT,
    details=nullable(TEXT),
    hint=nullable(TEXT),
)
_ROUTES = {
    "Routes and risk": {
        "safe_routes": ref("Routes"),
        "safest_departure": ref("Departures"),
        "reachable_safely": ref("Reach"),
        "route_safety": ref("Safety"),
        "risk_at": ref("Risk"),
        "crimes_near": ref("Crimes"),
        "cities": list_of(ref("City")),
        "search_streets": list_of(ref("Street")),
        "analyze_route": {"allOf": [ref("Analysis"), record(safety=ref("Safety"))]},
        "route_analysis": ref("Analysis"),
    },
}

COMPONENTS: dict[str, Schema] = _merged("COMPONENTS", {"Error": _ERROR, **arguments.COMPONENTS})
ERRORS = ref("Error")
SUBJECTS: dict[str, dict[str, Schema]] = _merged(
    "SUBJECTS", {heading: {} for heading in _HEADINGS} | _ROUTES
)
ARGUMENTS: dict[str, dict[str, Schema]] = _merged("ARGUMENTS", {**arguments.ARGUMENTS})
PATHS: dict[str, dict[str, Any]] = _merged("PATHS", {})
