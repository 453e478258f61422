"""Responses of the fake model provider, in the formats of Google's Gemini API and of OpenAI."""

import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from starlette.responses import JSONResponse, Response

from ops.ai.texts import written

_LETTERS_PER_TOKEN = 4
_THOUGHT_TOKENS = 200
"""The number of reasoning tokens that the fake provider bills per request.

A Gemini request is billed for them unless its `thinkingLevel` is MINIMAL. An OpenAI request is
billed for them only if the fault `thinking_apart` is injected.
"""
_STOPPED = {"max_tokens": "MAX_TOKENS", "safety": "SAFETY", "recitation": "RECITATION"}
_OPENAI_STOPPED = {"max_tokens": "length"} | dict.fromkeys(
    ("safety", "blocked", "recitation"), "content_filter"
)
_QUOTA = "You exceeded your current quota, please check your plan and billing details."
"""Google sends this message when any quota is exceeded. OpenAI sends it when credit runs out."""
_OPENAI_ACCOUNT = {
    "no_credit": (429, "insufficient_quota", _QUOTA),
    "unpaid": (402, "invalid_request_error", "Insufficient Balance"),
    "daily_quota": (429, "rate_limit_exceeded", "Rate limit reached on requests per day (RPD)."),
    "country": (403, "unsupported_country_region_territory", "Country not supported"),
}


@dataclass(frozen=True)
class Reply:
    """A response body, and the input and output tokens that it is billed for."""

    content: Mapping[str, Any]
    input_tokens: int
    output_tokens: int


def generated(model: str, body: Mapping[str, Any], fault: str) -> Reply:
    """Build Google's GenerateContentResponse for a `generateContent` request."""
    settings = body.get("generationConfig", {})
    thinking = settings.get("thinkingConfig", {})
    # Read both spellings of the key, because Google's API accepts both.
    level = thinking.get("thinkingLevel") or thinking.get("thinking_level")
    thought = 0 if level == "MINIMAL" else _THOUGHT_TOKENS
    prompt = words(body["contents"])
    input_tokens = tokens(prompt, words([body.get("systemInstruction", {})]))
    text, is_whole = _generate_text(prompt, settings.get("maxOutputTokens"), thought, fault)
    reason = _STOPPED.get(fault, "STOP" if is_whole else "MAX_TOKENS")
    candidate: dict[str, Any] = {"finishReason": reason, "index": 0}
    if fault not in ("safety", "recitation"):
        candidate["content"] = {"role": "model", "parts": [{"text": text}]}
    answer: dict[str, Any] = {
        "modelVersion": f"stand-in for {model}",
        "responseId": uuid.uuid4().hex,
    }
    if fault == "blocked":
        answer["promptFeedback"] = {"blockReason": "SAFETY"}
    else:
        answer["candidates"] = [candidate]
    if fault != "no_usage":
        answer["usageMetadata"] = {
            "promptTokenCount": input_tokens,
            "candidatesTokenCount": tokens(text),
            "thoughtsTokenCount": thought,
            "totalTokenCount": input_tokens + tokens(text) + thought,
        }
    return Reply(answer, input_tokens, tokens(text) + thought)


def completed(body: Mapping[str, Any], fault: str) -> Reply:
    """Build OpenAI's response to a chat completion request."""
    messages = [message["content"] for message in body["messages"]]
    most = body.get("max_completion_tokens") or body.get("max_tokens")
    text, is_whole = _generate_text(messages[-1], most, 0, fault)
    reason = _OPENAI_STOPPED.get(fault, "stop" if is_whole else "length")
    message = {"role": "assistant", "content": None if reason == "content_filter" else text}
    answer: dict[str, Any] = {
        "object": "chat.completion",
        "model": f"stand-in for {body['model']}",
        "choices": [{"index": 0, "message": message, "finish_reason": reason}],
    }
    input_tokens, thought = tokens(*messages), _THOUGHT_TOKENS if fault == "thinking_apart" else 0
    if fault != "no_usage":
        answer["usage"] = {
            "prompt_tokens": input_tokens,
            "completion_tokens": tokens(text),
            "completion_tokens_details": {"reasoning_tokens": thought},
            "total_tokens": input_tokens + tokens(text) + thought,
        }
    return Reply(answer, input_tokens, tokens(text) + thought)


def google_error(status: int, name: str, message: str, *details: Any) -> Response:
    """Build an error response in the format that all of Google's APIs share."""
    error = {"code": status, "message": message, "status": name, "details": details}
    return JSONResponse({"error": error}, status)


def google_fault(fault: str, seconds: float) -> Response | None:
    """Return Google's error response for a fault, or None if the fault is not an HTTP error."""
    types = "type.googleapis.com/google.rpc"
    if fault in ("limited", "daily_quota"):
        period = "Minute" if fault == "limited" else "Day"
        violation = {"quotaId": f"GenerateRequestsPer{period}PerProjectPerModel"}
        quota = {"@type": f"{types}.QuotaFailure", "violations": [violation]}
        wait = {"@type": f"{types}.RetryInfo", "retryDelay": f"{seconds:g}s"}
        return google_error(429, "RESOURCE_EXHAUSTED", _QUOTA, quota, wait)
    if fault in ("no_credit", "unpaid"):
        status = 429 if fault == "no_credit" else 402
        return google_error(status, "RESOURCE_EXHAUSTED", "Your prepayment credits are depleted.")
    if fault == "country":
        message = "User location is not supported for the API use."
        return google_error(400, "FAILED_PRECONDITION", message)
    if fault == "down":
        return google_error(503, "UNAVAILABLE", "The model is overloaded.")
    if fault == "revoked":
        why = {"@type": f"{types}.ErrorInfo", "reason": "API_KEY_INVALID"}
        return google_error(400, "INVALID_ARGUMENT", "API key not valid.", why)
    if fault == "refused":
        return google_error(400, "INVALID_ARGUMENT", "Request contains an invalid argument.")
    return None


def openai_fault(fault: str, seconds: float) -> Response | None:
    """Return OpenAI's error response for a fault, or None if the fault is not an HTTP error."""
    if fault in _OPENAI_ACCOUNT:
        refusal, code, message = _OPENAI_ACCOUNT[fault]
        return JSONResponse({"error": {"message": message, "code": code}}, refusal)
    status = {"limited": 429, "down": 503, "revoked": 401, "refused": 400}.get(fault)
    if status is None:
        return None
    headers = {"Retry-After": f"{seconds:.0f}"} if fault == "limited" else None
    return JSONResponse({"error": {"message": f"This is a fault: {fault}."}}, status, headers)


def tokens(*texts: str) -> int:
    """Estimate tokens at four characters each, as Google's documentation suggests."""
    return sum(len(text) for text in texts) // _LETTERS_PER_TOKEN + 1


def words(contents: Any) -> str:
    """Return the text in a request's `contents`."""
    return "".join(part.get("text", "") for each in contents for part in each.get("parts", ()))


def _generate_text(prompt: str, most: int | None, thought: int, fault: str) -> tuple[str, bool]:
    """Return the generated text, and whether the response should report a normal finish.

    The text is truncated to `most` tokens, minus the `thought` tokens spent on reasoning. An
    injected `fault` may instead empty the text, halve it, or add markup around it.
    """
    text = written(prompt, lies=fault == "lies")
    if fault == "blocked":
        return "", True
    if fault == "think_tags":
        return f"<think>\n\n</think>\n\n{text}", True
    if fault == "fenced":
        return f"```json\n{text}\n```", True
    if fault in ("bad_json", "max_tokens"):
        return text[: len(text) // 2], fault == "bad_json"
    room = len(text) if most is None else max(0, most - thought) * _LETTERS_PER_TOKEN
    return text[:room], len(text) <= room
