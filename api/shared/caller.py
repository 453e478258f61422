"""Who is calling. `api.callers` finds that out."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Caller:
    """The database role that a request runs as, and the caller's identity."""

    role: str
    claims: str
    """JSON text for `request.jwt.claims`."""
    is_known: bool
    """Whether the role came from a token or an API key, rather than being the anonymous default."""
    valid_until: float
    """Unix time until which the token needs no new verification."""
    user_id: str | None = None
    """The person's UUID as text, or None for anonymous callers and API keys."""
    api_key_id: str | None = None
    """The calling API key's UUID as text."""
    scopes: frozenset[str] | None = None
    """The endpoint classes that the caller may use, or None for all."""
    is_urgent_only: bool = False
    """Whether the token was verified with a key that could not be refreshed for longer than
    `key_sets.TRUSTED`. Only urgent requests accept such a token.
    """
    is_expired: bool = False
    """Whether the token has expired, and was accepted only because the endpoint allows that."""
    session_id: str | None = None
    """The session that the token belongs to, if we issued it."""
