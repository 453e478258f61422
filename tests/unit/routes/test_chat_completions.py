"""Tests the client for OpenAI-compatible servers, which differ in how they report reasoning tokens
and in the name of the output limit parameter.
"""

import json

import httpx
import pytest

from common.settings import Settings
from worker.models import Ask, RefusedError
from worker.models.chat_completions import ChatCompletions

ASK = Ask("a model", "Be brief.", "{}", {"type": "object"}, 1000)
ANSWER = {"choices": [{"message": {"content": "{}"}, "finish_reason": "stop"}]}
REFUSALS = {
    "max_tokens": (
        400,
        "Unsupported parameter: 'max_tokens'. Use 'max_completion_tokens' instead.",
    ),
    "max_completion_tokens": (422, "Extra inputs are not permitted: max_completion_tokens"),
}


def client_of(server, url="http://proxy.invalid/v1"):
    """Return a client whose requests go to the function `server` instead of the network."""
    client = ChatCompletions(Settings(ai_provider="openai", ai_url=url, ai_light_model="a model"))
    client._calls.client = httpx.AsyncClient(transport=httpx.MockTransport(server))
    return client


@pytest.mark.parametrize(
    ("completion", "reasoning", "total"),
    [
        (1500, 4000, 7500),
        (5500, 4000, 7500),
        (1500, None, 7500),
        (1500, 4000, None),
        (3000, 2500, 7500),
    ],
    ids=["beside", "within", "only in the total", "no total", "beside, and less"],
)
def test_reasoning_tokens_count_once_however_they_are_reported(
    completion, reasoning, total
) -> None:
    usage = {
        "prompt_tokens": 2000,
        "completion_tokens": completion,
        "completion_tokens_details": {"reasoning_tokens": reasoning},
        "total_tokens": total,
    }
    client = client_of(lambda _: httpx.Response(200, json={**ANSWER, "usage": usage}))
    assert client.write(ASK, within_s=30).usage.output_tokens == 5500


@pytest.mark.parametrize(
    ("host", "refused", "calls"),
    [
        ("proxy.invalid", "max_tokens", 3),
        ("ours.cognitiveservices.azure.com", "max_tokens", 2),
        ("ours.services.ai.azure.com", "max_tokens", 2),
        ("ours.services.ai.azure.com", "max_completion_tokens", 3),
    ],
)
def test_the_output_limit_is_sent_under_the_parameter_name_that_the_server_accepts(
    host, refused, calls
) -> None:
    sent = []

    def server(request):
        sent.append(json.loads(request.content))
        if refused in sent[-1]:
            status, message = REFUSALS[refused]
            return httpx.Response(status, json={"error": {"message": message}})
        return httpx.Response(200, json=ANSWER)

    client = client_of(server, f"https://{host}/v1")
    assert [client.write(ASK, within_s=30).value for _ in range(2)] == [{}, {}]
    assert len(sent) == calls
    (accepted,) = REFUSALS.keys() - {refused}
    assert sent[-1][accepted] == 1000


def test_a_server_that_refuses_both_limit_parameters_gets_only_two_requests() -> None:
    sent = []

    def server(request):
        sent.append(request)
        return httpx.Response(400, text="max_completion_tokens is too large")

    with pytest.raises(RefusedError, match="too large"):
        client_of(server).write(ASK, within_s=30)
    assert len(sent) == 2
