"""The Gemini provider, built on Google's client library. It is also used for our stand-in server,
which imitates Gemini's API.
"""

from collections.abc import Coroutine, Mapping, Sequence
from typing import Any

import httpx
from google import genai
from google.genai import errors, types
from pydantic import AliasPath, BaseModel, Field

from common.providers.retry_after import details, wait_s
from common.settings import Settings
from common.settings.providers import GEMINI_URL
from worker.models import Answer, Ask, UnknownEndError, UnusableAnswerError, Usage
from worker.models.calls import Calls, most_input_tokens, most_usage, parsed, reason_of
from worker.outside.errors import RefusedError, TryAgainError

_STAND_IN_URL = "http://127.0.0.1:18102"
_MODELS = ("gemini-3.5-flash-lite", "gemini-3.8-flash")
"""The default models: the light one writes the risk explanations, and the strong one reviews those
with a high or uncertain risk.

The stand-in server uses the same names and prices.
"""
_BATCH_CALL_S = 30.0
_JOBS_PER_PAGE, _MOST_PAGES = 100, 20
_ENDED = ("succeeded", "failed", "cancelled", "expired")


class _BatchAnswer(BaseModel):
    number: int | None = Field(default=None, validation_alias=AliasPath("metadata", "number"))
    error_code: Any = Field(default=None, validation_alias=AliasPath("error", "code"))
    response: Any = None


class _Job(BaseModel):
    """A batch job, as the REST API describes it.

    We parse it ourselves, because Google's client fails on a job in which one request has error
    details: it expects strings, but google.rpc.Status has objects. We would then lose all the other
    answers, which are paid for.
    """

    name: str
    done: bool = False
    label: str = Field(default="", validation_alias=AliasPath("metadata", "displayName"))
    state: str = Field(default="", validation_alias=AliasPath("metadata", "state"))
    answers: list[_BatchAnswer] = Field(
        default=[],
        validation_alias=AliasPath("metadata", "output", "inlinedResponses", "inlinedResponses"),
    )


class _Jobs(BaseModel):
    operations: list[_Job] = []
    next_page: str = Field(default="", validation_alias="nextPageToken")


class Gemini:
    """A client for Google's Gemini API."""

    def __init__(self, settings: Settings) -> None:
        """Configure the client from the `SAFEROUTE_AI_` settings."""
        self.is_stand_in = settings.ai_provider == "stand-in"
        self.name = "stand-in" if self.is_stand_in else "gemini"
        self.light_model = settings.ai_light_model or _MODELS[0]
        self.strong_model: str | None = settings.ai_strong_model or _MODELS[1]
        url = settings.ai_url or (_STAND_IN_URL if self.is_stand_in else GEMINI_URL)
        key = settings.ai_key.get_secret_value() if settings.ai_key else "stand-in"
        # Remove the API version from the end of the configured URL, because Google's client appends
        # the version itself.
        self._url = url.rstrip("/").removesuffix("/v1beta")
        self._headers = {"x-goog-api-key": key.strip()}
        self._effort = settings.ai_thinking_effort
        self._calls = Calls()
        self._client = genai.Client(
            vertexai=False,
            api_key=key,
            http_options=types.HttpOptions(
                base_url=self._url,
                api_version="v1beta",
                httpx_async_client=self._calls.client,
            ),
        ).aio

    def write(self, ask: Ask, *, within_s: float) -> Answer:
        """See `worker.models.Provider.write`."""

        async def call() -> types.GenerateContentResponse:
            return await self._client.models.generate_content(
                model=ask.model, contents=ask.prompt, config=_config(ask, self._effort)
            )

        return _answer(self._run(call(), within_s), most_usage(ask))

    def begin_batch(self, asks: Sequence[Ask], label: str = "safe-route") -> str:
        """See `worker.models.Provider.begin_batch`."""
        requests = [
            types.InlinedRequest(
                contents=ask.prompt,
                config=_config(ask, self._effort),
                metadata={"number": str(number)},
            )
            for number, ask in enumerate(asks)
        ]

        async def call() -> types.BatchJob:
            return await self._client.batches.create(
                model=asks[0].model,
                src=types.BatchJobSource(inlined_requests=requests),
                config=types.CreateBatchJobConfig(display_name=label),
            )

        job = self._run(call(), _BATCH_CALL_S)
        if not job.name:
            raise UnknownEndError(f"{self.name}: the response lacks the name of the new batch job")
        return job.name

    def find_batch(self, label: str) -> str | None:
        """See `worker.models.Provider.find_batch`."""
        query: dict[str, str | int] = {"pageSize": _JOBS_PER_PAGE}
        for _ in range(_MOST_PAGES):
            page = self._run(self._get("batches", _Jobs, query), _BATCH_CALL_S)
            name = next((job.name for job in page.operations if job.label == label), None)
            if name is not None or not page.next_page:
                return name
            query["pageToken"] = page.next_page
        raise RefusedError(f"{self.name}: the account has too many batch jobs to find ours")

    def batch(self, job: str) -> Sequence[Answer | UnusableAnswerError | RefusedError] | None:
        """See `worker.models.Provider.batch`."""
        found = self._run(self._get(job, _Job, {}), _BATCH_CALL_S)
        state = found.state.rpartition("_STATE_")[2].lower()
        if not found.done and state not in _ENDED:
            return None
        if not found.answers:
            raise RefusedError(f"{self.name}: the batch job ended as {state}, without results")
        by_number = {
            place if each.number is None else each.number: each
            for place, each in enumerate(found.answers)
        }
        return [_of_batch(by_number.get(number)) for number in range(max(by_number) + 1)]

    async def _get[M: BaseModel](
        self, path: str, shape: type[M], query: Mapping[str, str | int]
    ) -> M:
        response = await self._calls.client.get(
            f"{self._url}/v1beta/{path}", params=query, headers=self._headers
        )
        errors.APIError.raise_for_response(response)
        return shape.model_validate_json(response.content)

    def most_input_tokens(self, ask: Ask) -> int:
        """See `worker.models.Provider.most_input_tokens`."""
        return most_input_tokens(ask)

    def _run[T](self, call: Coroutine[Any, Any, T], within_s: float) -> T:
        try:
            return self._calls.run(call, within_s)
        except errors.APIError as error:
            raise _reason(self.name, error) from None
        except ValueError:  # The response is not JSON, or has an unexpected shape.
            raise UnknownEndError(f"{self.name}: the response is truncated or malformed") from None


def _config(ask: Ask, effort: str | None) -> types.GenerateContentConfig:
    return types.GenerateContentConfig(
        system_instruction=ask.instructions,
        response_mime_type="application/json",
        response_json_schema=dict(ask.schema),
        # This limit includes reasoning tokens, which are billed as output.
        max_output_tokens=ask.most_output_tokens,
        thinking_config=_thinking(ask.model, effort),
        # Turn off automatic continuation and function calling, because they would make further
        # model calls for which no cost is reserved.
        automatic_continuation=False,
        automatic_function_calling=types.AutomaticFunctionCallingConfig(disable=True),
    )


def _thinking(model: str, effort: str | None) -> types.ThinkingConfig | None:
    """Return the reasoning configuration for `effort`, which defaults to the model's lowest level.
    Return None for models before Gemini 3, which have no levels.
    """
    if model.startswith(("gemini-1", "gemini-2")):
        return None
    if effort in ("low", "medium", "high"):
        return types.ThinkingConfig(thinking_level=types.ThinkingLevel(effort.upper()))
    level = types.ThinkingLevel.MINIMAL if "-lite" in model else types.ThinkingLevel.LOW
    return types.ThinkingConfig(thinking_level=level)


def _answer(response: types.GenerateContentResponse, most: Usage | None) -> Answer:
    """Extract the model's answer from a response. If the response reports no token usage, use
    `most`, the highest possible usage, instead.
    """
    usage = _usage(response.usage_metadata) or most
    candidate = response.candidates[0] if response.candidates else None
    if candidate is None:
        feedback = response.prompt_feedback
        blocked = feedback.block_reason if feedback else None
        raise UnusableAnswerError(
            f"the model refused the request: {blocked.name if blocked else 'no reason given'}",
            usage,
        )
    reason = candidate.finish_reason
    # Check the finish reason ourselves, because Google's client does not raise if the output was
    # cut off or withheld.
    if reason not in (None, types.FinishReason.STOP):
        raise UnusableAnswerError(f"the model stopped before finishing: {reason.name}", usage)
    parts = (candidate.content.parts if candidate.content else None) or []
    value = parsed("".join(part.text or "" for part in parts if not part.thought), usage)
    if usage is None:
        raise UnusableAnswerError("the model's response lacks the token counts for billing")
    return Answer(value, usage, response.model_version or "")


def _usage(reported: types.GenerateContentResponseUsageMetadata | None) -> Usage | None:
    if reported is None or reported.prompt_token_count is None:
        return None
    written = (reported.candidates_token_count or 0) + (reported.thoughts_token_count or 0)
    written = max(written, (reported.total_token_count or 0) - reported.prompt_token_count)
    return Usage(reported.prompt_token_count, reported.cached_content_token_count or 0, written)


def _of_batch(answer: _BatchAnswer | None) -> Answer | UnusableAnswerError | RefusedError:
    if answer is None:
        return UnusableAnswerError("the model's batch has no result for this request")
    if answer.response is None:
        return RefusedError(
            f"the model refused a request of the batch with code {answer.error_code}"
        )
    try:
        response = types.GenerateContentResponse.model_validate(answer.response, extra="ignore")
        return _answer(response, None)
    except ValueError:
        return UnusableAnswerError("a result in the model's batch is malformed")
    except UnusableAnswerError as error:
        return error


def _reason(name: str, error: errors.APIError) -> TryAgainError | RefusedError:
    is_unknown = any(each.get("reason") == "API_KEY_INVALID" for each in details(error.details))
    # Google responds to an invalid API key with 400. Treat that as a 401.
    status = 401 if is_unknown else error.code
    # The response has this type because we gave Google's client an httpx client to use.
    assert isinstance(error.response, httpx.Response)
    wait = wait_s(error.response.headers, error.details)
    return reason_of(name, status, str(error.message), wait, str(error.details))
