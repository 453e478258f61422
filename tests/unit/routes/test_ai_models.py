"""Tests the Gemini and OpenAI clients against a fake provider (the stand-in), with every possible
outcome of a model call.
"""

import json
from collections.abc import Iterator
from typing import Any

import httpx
import pytest
from genai_prices import Usage as Tokens
from genai_prices import calc_price
from pydantic import SecretStr

from common.settings import Settings
from tests.support.models import model_stand_in
from tests.support.ports import free_port
from worker.models import (
    AccountError,
    Answer,
    Ask,
    Provider,
    RefusedError,
    TryAgainError,
    UnknownEndError,
    UnusableAnswerError,
    Usage,
)
from worker.models.calls import parsed
from worker.models.providers import _log_once
from worker.models.providers import provider as provider_of

KEY = SecretStr("a key")
COUNTS = {"robbery": {"crimes": 9, "timed": 7, "then": 3}}
PROMPT = {"segments": [{"segment": 1, "hours": "at night", "crimes": COUNTS}]}
ASK = Ask("gemini-3.5-flash-lite", "Be brief.", json.dumps(PROMPT), {"type": "object"}, 1000)


@pytest.fixture(scope="module")
def stand_in() -> Iterator[httpx.Client]:
    with model_stand_in() as client:
        yield client


@pytest.fixture(scope="module")
def providers(stand_in: httpx.Client) -> dict[str, Provider]:
    url = str(stand_in.base_url).rstrip("/")
    settings = [
        Settings(ai_provider="gemini", ai_key=KEY, ai_url=f"{url}/v1beta"),
        Settings(ai_provider="openai", ai_key=KEY, ai_url=f"{url}/v1", ai_light_model="light"),
    ]
    found = [provider_of(each) for each in settings]
    return {each.name: each for each in found if each is not None}


@pytest.fixture(params=["gemini", "openai"])
def provider(
    request: pytest.FixtureRequest, providers: dict[str, Provider], stand_in: httpx.Client
) -> Provider:
    stand_in.delete("/faults")
    stand_in.delete("/stats")
    return providers[request.param]


def order(stand_in: httpx.Client, kind: str, **how: float) -> None:
    stand_in.post("/faults", json={"kind": kind, "times": 1, **how}).raise_for_status()


def test_a_response_has_its_token_usage_and_model_name(provider: Provider) -> None:
    answer = provider.write(ASK, within_s=30)
    (segment,) = answer.value["segments"]
    assert segment["findings"][0] == {"kind": "count", "about": "robbery"}
    assert answer.written_by == "stand-in for gemini-3.5-flash-lite"
    assert 0 < answer.usage.input_tokens <= provider.most_input_tokens(ASK)
    assert 0 < answer.usage.output_tokens <= ASK.most_output_tokens


def test_a_request_contains_only_the_prompt_and_its_options(
    providers: dict[str, Provider], stand_in: httpx.Client
) -> None:
    providers["gemini"].write(ASK, within_s=30)
    assert stand_in.get("/stats").json()["last_request"] == {
        "contents": [{"role": "user", "parts": [{"text": ASK.prompt}]}],
        "systemInstruction": {"role": "user", "parts": [{"text": ASK.instructions}]},
        "generationConfig": {
            "maxOutputTokens": 1000,
            "responseMimeType": "application/json",
            "responseJsonSchema": {"type": "object"},
            "thinkingConfig": {"thinking_level": "MINIMAL"},
        },
    }
    providers["openai"].write(ASK, within_s=30)
    schema = {"name": "answer", "strict": True, "schema": {"type": "object"}}
    assert stand_in.get("/stats").json()["last_request"] == {
        "model": ASK.model,
        "messages": [
            {"role": "system", "content": ASK.instructions},
            {"role": "user", "content": ASK.prompt},
        ],
        "response_format": {"type": "json_schema", "json_schema": schema},
        "max_tokens": 1000,
    }


@pytest.mark.parametrize(
    ("fault", "error", "reason"),
    [
        ("limited", TryAgainError, "rate limit reached"),
        ("down", TryAgainError, "HTTP 503"),
        ("revoked", TryAgainError, "the key is not accepted: see SAFEROUTE_AI_KEY"),
        ("no_credit", AccountError, "no credit left: add credit"),
        ("unpaid", AccountError, "no credit left: add credit"),
        ("daily_quota", AccountError, "daily quota is used up: wait"),
        ("country", AccountError, "workers' country: enable billing"),
        ("refused", RefusedError, "HTTP 400"),
        ("hang", UnknownEndError, "timed out"),
        ("slow", UnknownEndError, "timed out"),
        ("cut", UnknownEndError, "lost the connection"),
        ("truncated", UnknownEndError, "truncated or malformed"),
        ("bad_json", UnusableAnswerError, "not JSON"),
        ("max_tokens", UnusableAnswerError, "finishing: (MAX_TOKENS|length)"),
        ("safety", UnusableAnswerError, "finishing: (SAFETY|content_filter)"),
        ("recitation", UnusableAnswerError, "finishing: (RECITATION|content_filter)"),
        ("blocked", UnusableAnswerError, "refused the request: SAFETY|finishing: content_filter"),
    ],
)
def test_each_fault_raises_its_own_error(
    provider: Provider, stand_in: httpx.Client, fault: str, error: type[Exception], reason: str
) -> None:
    order(stand_in, fault, seconds=7)
    with pytest.raises(error, match=reason) as told:
        provider.write(ASK, within_s=0.3 if fault in ("hang", "slow") else 30)
    found = told.value
    assert type(found) is error, "who has billed nothing is not taken for one who may have"
    if isinstance(found, UnusableAnswerError):
        assert found.usage is not None
        assert found.usage.input_tokens > 0
    if isinstance(found, TryAgainError):
        assert (found.is_limit, found.retry_after_s) == (
            (True, 7) if fault == "limited" else (False, None)
        )
    assert stand_in.get("/stats").json()["calls"] == 1, "nobody but the caller tries again"


def test_a_response_without_token_usage_is_counted_as_the_maximum_possible_usage(
    provider: Provider, stand_in: httpx.Client
) -> None:
    order(stand_in, "no_usage")
    most = Usage(provider.most_input_tokens(ASK), 0, ASK.most_output_tokens)
    assert provider.write(ASK, within_s=30).usage == most


@pytest.mark.parametrize("fault", ["fenced", "think_tags"])
def test_json_inside_a_markdown_fence_or_after_think_tags_is_parsed(
    provider, stand_in, fault
) -> None:
    order(stand_in, fault)
    assert provider.write(ASK, within_s=30).value["segments"][0]["segment"] == 1


@pytest.mark.parametrize("text", ["", "{", "NaN", '"\\u0000"', '"\\ud800"', "[" * 100_000, "a {}"])
def test_output_that_is_not_storable_json_is_unusable(text: str) -> None:
    with pytest.raises(UnusableAnswerError):
        parsed(text, None)


def test_an_unreachable_provider_counts_as_not_billed() -> None:
    url = f"http://127.0.0.1:{free_port()}"
    for name in ("gemini", "openai"):
        settings = Settings(ai_provider=name, ai_key=KEY, ai_url=url, ai_light_model="light")
        nobody = provider_of(settings)
        assert nobody is not None
        with pytest.raises(TryAgainError, match="cannot connect") as told:
            nobody.write(ASK, within_s=30)
        assert not isinstance(told.value, UnknownEndError)


def test_batch_results_keep_the_order_of_their_requests(
    providers: dict[str, Provider], stand_in: httpx.Client
) -> None:
    gemini = providers["gemini"]
    order(stand_in, "partial")
    first, second, third = gemini.batch(gemini.begin_batch([ASK, ASK, ASK])) or ()
    assert isinstance(first, RefusedError)
    assert isinstance(second, Answer)
    assert isinstance(third, Answer)
    assert second.value == third.value == gemini.write(ASK, within_s=30).value

    order(stand_in, "left_out")
    first, second = gemini.batch(gemini.begin_batch([ASK, ASK])) or ()
    assert isinstance(first, UnusableAnswerError)
    assert isinstance(second, Answer)

    stand_in.post("/latency", json={"batch_seconds": 3600})
    assert gemini.batch(gemini.begin_batch([ASK])) is None
    stand_in.post("/latency", json={"batch_seconds": 0})


def test_an_expired_unknown_or_unsupported_batch_is_refused(
    providers: dict[str, Provider], stand_in: httpx.Client
) -> None:
    gemini = providers["gemini"]
    order(stand_in, "expired")
    with pytest.raises(RefusedError, match="expired"):
        gemini.batch(gemini.begin_batch([ASK]))
    with pytest.raises(RefusedError, match="HTTP 404"):
        gemini.batch("batches/unknown")
    with pytest.raises(RefusedError, match="no batch mode"):
        providers["openai"].begin_batch([ASK])


@pytest.mark.parametrize(
    ("known", "said"),
    [
        ({}, []),
        ({"ai_provider": "gemini"}, ["SAFEROUTE_AI_KEY is not set"]),
        (
            {"ai_provider": "gemini", "ai_key": "AIza…"},
            ["SAFEROUTE_AI_KEY contains invalid characters"],
        ),
        ({"ai_provider": "openai"}, ["SAFEROUTE_AI_LIGHT_MODEL is not set"]),
    ],
)
def test_incomplete_settings_disable_models_and_are_logged_once(
    known: dict[str, Any], said: list[str], caplog: pytest.LogCaptureFixture
) -> None:
    _log_once.cache_clear()
    assert provider_of(Settings(**known)) is None
    assert provider_of(Settings(**known)) is None
    assert caplog.messages == [
        f"[model.not_configured] Language models are off: {each}." for each in said
    ]


def test_the_price_library_knows_the_default_gemini_models(providers: dict[str, Provider]) -> None:
    gemini = providers["gemini"]
    tokens = Tokens(input_tokens=1000, output_tokens=1000)
    light, strong = (
        calc_price(tokens, model or "", provider_id="google").total_price
        for model in (gemini.light_model, gemini.strong_model)
    )
    assert 0 < light < strong
