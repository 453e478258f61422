"""The prompt and the response schema for analysing the street segments of a walk.

For each segment, the model gets only the hours in question and the counts of six classes of crime,
never a location or a name. A street name, crime name or user report therefore cannot be used for
prompt injection. The model answers with choices from fixed lists, which `core.checked_findings`
turns into sentences.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from worker.models import Ask

VERSION = 2
"""The prompt's version. Increment it when the instructions change, so that stored risk explanations
are regenerated.
"""

# The fixed instructions are sent first, because some providers charge less for a cached prefix.
INSTRUCTIONS = (Path(__file__).with_name("instructions.txt")).read_text("utf-8")


def _object(**properties: Mapping[str, Any]) -> dict[str, Any]:
    """Return the JSON schema of an object that has exactly these properties, all required. OpenAI's
    strict mode accepts no other kind of object.
    """
    return {
        "type": "object",
        "properties": properties,
        "required": list(properties),
        "additionalProperties": False,
    }


def _one_of(*names: str) -> dict[str, Any]:
    return {"type": "string", "enum": list(names)}


_FINDING = _object(
    kind=_one_of("count", "pocket_phone", "stay_alert", "find_company", "keep_distance"),
    about=_one_of("violence", "robbery", "property", "vehicle", "disorder", "other"),
)
_SEGMENT = _object(
    segment={"type": "integer"},
    judgement=_one_of("low", "medium", "high"),
    # Allow at most three findings. Without a limit, small models repeat findings until they run out
    # of tokens.
    findings={"type": "array", "items": _FINDING, "minItems": 1, "maxItems": 3},
)
_THINKING_TOKENS = {
    None: 4000,
    "none": 0,
    "minimal": 4000,
    "low": 4000,
    "medium": 8000,
    "high": 16000,
}
"""The number of reasoning tokens that a model may use at each effort level. Providers bill them as
output tokens.
"""
_TOKENS_PER_SEGMENT = 200
"""Output tokens allowed per segment, which is enough for three findings in indented JSON."""


def ask(claim: Mapping[str, Any], thinking_effort: str | None = None) -> Ask:
    """Build the model request for the street segments in `claim`, which is a result of
    `tasks.claim_segment_texts`.
    """
    segments = [
        {key: segment[key] for key in ("segment", "hours", "crimes")}
        for segment in claim["segments"]
    ]
    return Ask(
        model=claim["model"],
        instructions=INSTRUCTIONS,
        prompt=json.dumps({"segments": segments}, separators=(",", ":")),
        schema=_schema(len(segments), claim.get("provider")),
        most_output_tokens=_THINKING_TOKENS[thinking_effort] + _TOKENS_PER_SEGMENT * len(segments),
    )


def _schema(segments: int, provider: str | None) -> dict[str, Any]:
    """Return the JSON schema of a response that covers `segments` street segments."""
    answers: dict[str, Any] = {"type": "array", "items": _SEGMENT}
    # Require exactly one array item per segment, because a small model would otherwise stop after
    # one segment or write until the timeout. Gemini does not get these bounds, because it rejects
    # schemas with large bounds on nested arrays.
    if provider == "openai":
        answers |= {"minItems": segments, "maxItems": segments}
    return _object(segments=answers)
