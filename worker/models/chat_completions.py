"""The provider for OpenAI's chat completions API, which Azure, Ollama and others also offer."""

from collections.abc import Sequence
from typing import Annotated, Any
from urllib.parse import urlsplit

import httpx
from pydantic import BaseModel, Field, NonNegativeInt, ValidationError

from common.providers.retry_after import wait_s
from common.settings import Settings
from common.settings.providers import OPENAI_URL
from worker.models import Answer, Ask, UnknownEndError, UnusableAnswerError, Usage
from worker.models.calls import Calls, most_input_tokens, most_usage, parsed, reason_of
from worker.outside.errors import RefusedError

_OLD_LIMIT, _NEW_LIMIT = "max_tokens", "max_completion_tokens"


class ChatCompletions:
    """A client for chat completions whose answers follow a JSON schema."""

    name = "openai"
    is_stand_in = False

    def __init__(self, settings: Settings) -> None:
        """Configure the client from the `SAFEROUTE_AI_` settings."""
        self.light_model = settings.ai_light_model or ""
        self.strong_model = settings.ai_strong_model
        self._url = (settings.ai_url or OPENAI_URL).rstrip("/") + "/chat/completions"
        # Servers name the token limit parameter differently, so guess the name from the host.
        # OpenAI's newer models reject `max_tokens`, and Ollama ignores `max_completion_tokens`.
        host = urlsplit(self._url).hostname or ""
        self._limit = _NEW_LIMIT if "openai" in host or host.endswith(".azure.com") else _OLD_LIMIT
        self._effort = settings.ai_thinking_effort
        key = settings.ai_key.get_secret_value().strip() if settings.ai_key else None
        self._headers = {"Authorization": f"Bearer {key}"} if key else {}
        self._calls = Calls()

    def write(self, ask: Ask, *, within_s: float) -> Answer:
        """See `worker.models.Provider.write`."""
        body: dict[str, Any] = {
            "model": ask.model,
            "messages": [
                {"role": "system", "content": ask.instructions},
                {"role": "user", "content": ask.prompt},
            ],
            "response_format": {
                "type": "json_schema",
                "json_schema": {"name": "answer", "strict": True, "schema": dict(ask.schema)},
            },
        }
        if self._effort is not None:
            body["reasoning_effort"] = self._effort
        response = self._calls.run(self._post(body, ask.most_output_tokens), within_s)
        if response.status_code != 200:
            # Use the whole response body as the error message, because servers format their errors
            # differently.
            wait = wait_s(response.headers)
            raise reason_of(self.name, response.status_code, response.text, wait, response.text)
        try:
            completion = _Completion.model_validate_json(response.content)
        except ValidationError:
            raise UnknownEndError(f"{self.name}: the response is truncated or malformed") from None
        return _answer(completion, most_usage(ask))

    async def _post(self, body: dict[str, Any], most_tokens: int) -> httpx.Response:
        """Post the request. If the server rejects the name of the token limit parameter, retry with
        the other name, and remember the name that worked.
        """
        first = self._limit
        for limit in (first, _OLD_LIMIT if first == _NEW_LIMIT else _NEW_LIMIT):
            response = await self._calls.client.post(
                self._url, json={**body, limit: most_tokens}, headers=self._headers
            )
            # Retry with the other parameter name only if the error mentions
            # `max_completion_tokens`. That covers both cases: a server that needs this name says to
            # use it instead of `max_tokens`, and a server that does not know it says that it is not
            # permitted.
            if response.status_code not in (400, 422) or _NEW_LIMIT not in response.text:
                break
        if response.status_code == 200:
            self._limit = limit
        return response

    def begin_batch(self, asks: Sequence[Ask], label: str = "safe-route") -> str:
        """Raise RefusedError, because we do not support batch jobs for this provider. OpenAI's
        batch API would need file uploads, and local servers have no batch API.
        """
        raise RefusedError(f"{self.name}: there is no batch mode for this provider")

    def find_batch(self, label: str) -> str | None:
        """Return None, since this provider has no batch jobs."""
        return None

    def batch(self, job: str) -> Sequence[Answer | UnusableAnswerError | RefusedError] | None:
        """Raise RefusedError, since this provider has no batch jobs."""
        raise RefusedError(f"{self.name}: there is no batch mode for this provider")

    def most_input_tokens(self, ask: Ask) -> int:
        """See `worker.models.Provider.most_input_tokens`."""
        return most_input_tokens(ask)


def _answer(completion: _Completion, most: Usage) -> Answer:
    reported, choice = completion.usage, completion.choices[0]
    usage = most
    if reported is not None:
        cached = (
            reported.prompt_tokens_details.cached_tokens if reported.prompt_tokens_details else 0
        )
        usage = Usage(reported.prompt_tokens, cached or 0, reported.output_tokens())
    reason = "a refusal" if choice.message.refusal else choice.finish_reason
    if reason not in (None, "stop"):
        raise UnusableAnswerError(f"the model stopped before finishing: {reason}", usage)
    return Answer(parsed(choice.message.content or "", usage), usage, completion.model)


class _Details(BaseModel):
    cached_tokens: NonNegativeInt | None = None
    reasoning_tokens: NonNegativeInt | None = None


class _Usage(BaseModel):
    prompt_tokens: NonNegativeInt
    completion_tokens: NonNegativeInt = 0
    total_tokens: NonNegativeInt | None = None
    prompt_tokens_details: _Details | None = None
    completion_tokens_details: _Details | None = None

    def output_tokens(self) -> int:
        """Return the number of output tokens, including reasoning tokens.

        OpenAI includes reasoning tokens in `completion_tokens`, but xAI does not.
        """
        details = self.completion_tokens_details
        thinking = (details.reasoning_tokens if details else 0) or 0
        if thinking > self.completion_tokens or self.total_tokens is None:
            # If the reasoning tokens exceed `completion_tokens`, they cannot be included in it, so
            # add them. Also add them if the response has no `total_tokens` to show whether they are
            # included, because counting too many is safer for the budget.
            counted = self.completion_tokens + thinking
        else:
            counted = self.completion_tokens
        return max(counted, (self.total_tokens or 0) - self.prompt_tokens)


class _Message(BaseModel):
    content: str | None = None
    refusal: str | None = None


class _Choice(BaseModel):
    message: _Message
    finish_reason: str | None = None


class _Completion(BaseModel):
    choices: Annotated[list[_Choice], Field(min_length=1)]
    model: str = ""
    usage: _Usage | None = None
    """None if the server does not report token usage, as some local servers do not."""
