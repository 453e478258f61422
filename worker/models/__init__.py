"""One small interface to all providers of language models.

A provider makes a single attempt. The caller handles retries, rate limits
(`worker.outside.breakers`) and costs (`worker.analyses.spending`).
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol

from worker.outside.errors import RefusedError, TryAgainError


@dataclass(frozen=True, slots=True)
class Usage:
    """Tokens that a call is billed for."""

    input_tokens: int
    """All input tokens, including the cached ones."""
    cached_tokens: int
    output_tokens: int
    """All output tokens, including reasoning tokens."""


@dataclass(frozen=True, slots=True)
class Ask:
    """A request to a model. No other data is sent to the provider."""

    model: str
    instructions: str = field(repr=False)
    prompt: str = field(repr=False)
    schema: Mapping[str, Any] = field(repr=False)
    """JSON Schema of the answer."""
    most_output_tokens: int
    """The maximum number of output tokens, including reasoning tokens."""


@dataclass(frozen=True, slots=True)
class Answer:
    """A model's answer."""

    value: Any
    """The parsed JSON."""
    usage: Usage
    written_by: str
    """The model name in the provider's response, which may include the exact version."""


class UnusableAnswerError(Exception):
    """The provider answered and bills the call, but the answer cannot be used.

    It is not JSON, was cut off at the token limit, or was withheld by a safety filter.
    """

    def __init__(self, reason: str, usage: Usage | None = None) -> None:
        """Create the error. `reason` is logged, so it must not quote the model's output. `usage` is
        None if the provider did not report it.
        """
        super().__init__(reason)
        self.reason = reason
        self.usage = usage


class UnknownEndError(TryAgainError):
    """No complete response arrived, so we do not know whether the call is billed."""


class AccountError(TryAgainError):
    """The provider refuses every call until something about our account changes.

    `reason` names the cause and the remedy.
    """


class Provider(Protocol):
    """A provider of language models."""

    name: str
    """The provider's name, as written in the setting `SAFEROUTE_AI_PROVIDER`."""
    is_stand_in: bool
    """True for the stand-in, our mock server that imitates a model without running one."""
    light_model: str
    strong_model: str | None

    def write(self, ask: Ask, *, within_s: float) -> Answer:
        """Call a model. This returns or raises within `within_s`, whatever the provider does.

        Raises:
          TryAgainError: the provider is down, rejects our key or rate-limits us. Nothing is billed.
          AccountError: our account needs fixing.
          UnknownEndError: the call may have been billed.
          RefusedError: the provider will never accept this request.
          UnusableAnswerError: the call is billed, but its answer is useless.
        """
        ...

    def begin_batch(self, asks: Sequence[Ask], label: str = "safe-route") -> str:
        """Submit a batch job, which takes up to two days at half price, and return its name.

        All `asks` must be for the same model. Raises the same errors as `write`, or RefusedError if
        the provider has no batch mode.
        """
        ...

    def find_batch(self, label: str) -> str | None:
        """Return the name of the job that was begun with this label, or None if there is none.

        Raises TryAgainError or RefusedError.
        """
        ...

    def batch(self, job: str) -> Sequence[Answer | UnusableAnswerError | RefusedError] | None:
        """Return the outcome of each request of a job, in order, or None while it is running.

        Raises TryAgainError, or RefusedError if the whole job failed or is unknown.
        """
        ...

    def most_input_tokens(self, ask: Ask) -> int:
        """Return an upper bound for the request's input tokens, without calling the provider."""
        ...


__all__ = [
    "AccountError",
    "Answer",
    "Ask",
    "Provider",
    "RefusedError",
    "TryAgainError",
    "UnknownEndError",
    "UnusableAnswerError",
    "Usage",
]
