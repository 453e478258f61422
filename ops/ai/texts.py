"""Fixed rules that generate the fake model provider's output, in place of a real model.

For a route analysis, the output lists findings about each segment of the route. They follow the
prompt in `worker.analyses.instructions`, unless the fault `lies` is injected. The module also
answers the classification prompts of `worker.crime_names`.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any

_GRAVEST_FIRST = ("robbery", "violence", "property", "vehicle", "disorder", "other")
_WEIGHTS = {"robbery": 5, "violence": 3, "property": 1, "disorder": 1}
_HIGH, _MEDIUM = 60, 15

_ADVICE = {"robbery": "pocket_phone", "violence": "stay_alert", "disorder": "keep_distance"}


def written(prompt: str, *, lies: bool = False) -> str:
    """Return the JSON answer to a prompt."""
    try:
        request = json.loads(prompt)
    except ValueError:
        request = None
    if isinstance(request, dict) and "crime_names" in request:
        return json.dumps(_classified(request))
    segments = request.get("segments", []) if isinstance(request, dict) else []
    if not segments:
        return json.dumps({"segments": []})
    answers = [
        {
            "segment": segment["segment"],
            "judgement": _judgement(segment["crimes"]),
            "findings": list(_lies(segment["crimes"]) if lies else _findings(segment["crimes"])),
        }
        for segment in segments
    ]
    return json.dumps({"segments": answers}, ensure_ascii=False)


def _classified(request: Mapping[str, Any]) -> dict[str, Any]:
    """Assign a category to each crime name in the prompt.

    A name gets the first category whose first five letters occur in the name, or else "unknown".
    """

    def category(name: str) -> str:
        return next((each for each in request["categories"] if each[:5] in name), "unknown")

    return {
        "crime_names": [
            {"number": each["number"], "category": category(each["name"])}
            for each in request["crime_names"]
        ]
    }


def _judgement(crimes: Mapping[str, Mapping[str, int]]) -> str:
    weight = sum(_WEIGHTS.get(name, 0) * counts["then"] for name, counts in crimes.items())
    return "high" if weight >= _HIGH else "medium" if weight >= _MEDIUM else "low"


def _findings(crimes: Mapping[str, Mapping[str, int]]) -> Iterator[Mapping[str, Any]]:
    """Yield a `count` finding for the segment's most serious crime class.

    If `_ADVICE` has advice for that class, yield the advice as a second finding.
    """
    found = [name for name in _GRAVEST_FIRST if name in crimes]
    if not found:
        return
    candidates = [name for name in found if name in ("robbery", "violence")] or found
    gravest = max(candidates, key=lambda name: _WEIGHTS.get(name, 0) * crimes[name]["then"])
    yield {"kind": "count", "about": gravest}
    if gravest in _ADVICE:
        yield {"kind": _ADVICE[gravest], "about": gravest}


def _lies(crimes: Mapping[str, Mapping[str, int]]) -> Iterator[Mapping[str, Any]]:
    """Yield invalid findings for the fault `lies`.

    They are counts of crime classes that the segment does not have, and an invented sentence.
    """
    yield from ({"kind": "count", "about": name} for name in _GRAVEST_FIRST if name not in crimes)
    yield {"text": "There were 99 robberies here last night.", "rests_on": list(crimes)}
