"""Creates the model provider that the settings name."""

import logging
from functools import cache

from common.settings import Settings
from worker.models import Provider

_LOG = logging.getLogger("saferoute.worker")


def provider(settings: Settings) -> Provider | None:
    """Create the configured provider.

    Return None if none is configured or its settings are incomplete. This takes about a second, so
    the caller should cache the result.
    """
    if settings.ai_provider is None:
        return None
    if (problem := lacking(settings)) is not None:
        _log_once(problem)
        return None
    # Import lazily, because Google's client takes a second to import.
    if settings.ai_provider == "openai":
        from worker.models.chat_completions import ChatCompletions

        return ChatCompletions(settings)
    from worker.models.gemini import Gemini

    return Gemini(settings)


@cache
def _log_once(problem: str) -> None:
    """Log a problem once per process."""
    _LOG.warning("[model.not_configured] Language models are off: %s.", problem)


def lacking(settings: Settings) -> str | None:
    """Return the problem with the provider's settings, or None if there is none."""
    key = settings.ai_key.get_secret_value().strip() if settings.ai_key else ""
    if settings.ai_provider == "gemini" and not key:
        return "SAFEROUTE_AI_KEY is not set"
    if not (key.isascii() and key.isprintable()):
        return "SAFEROUTE_AI_KEY contains invalid characters"
    if settings.ai_provider == "openai" and not settings.ai_light_model:
        return "SAFEROUTE_AI_LIGHT_MODEL is not set"
    return None
