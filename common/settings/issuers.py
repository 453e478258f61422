"""Settings for the external OpenID Connect providers through which users can sign in."""

import json
from collections.abc import Iterable
from typing import Annotated

from pydantic import AfterValidator, BaseModel, BeforeValidator, Field
from pydantic_settings import NoDecode

from common.settings.addresses import key_address

_Name = Annotated[str, Field(min_length=1)]


def canonical(issuer: str) -> str:
    """Normalize an `iss` claim. Google's tokens name their issuer with or without `https://`."""
    return f"https://{issuer}" if issuer == "accounts.google.com" else issuer


class OidcIssuer(BaseModel, frozen=True, extra="forbid"):
    """An external OpenID Connect provider whose tokens we accept."""

    issuer: Annotated[str, AfterValidator(canonical), AfterValidator(key_address)]
    """The exact value of the `iss` claim in the provider's tokens."""
    audience: _Name | Annotated[tuple[_Name, ...], Field(min_length=1)]
    """The `aud` claim that tokens must have: our client id at the provider, or a list
    of such ids.
    """
    jwks_url: Annotated[str, AfterValidator(key_address)] | None = None
    """The URL of the provider's public keys. If None, it is looked up by OIDC discovery."""
    allow_anonymous: bool = False
    """Whether users who signed in anonymously at the provider count as full accounts."""
    allow_sign_up: bool = False
    """Whether all the provider's users get accounts, even if sign-ups are closed or limited."""

    @property
    def audiences(self) -> tuple[str, ...]:
        """All accepted audiences."""
        return (self.audience,) if isinstance(self.audience, str) else self.audience


def merged(issuers: Iterable[OidcIssuer]) -> tuple[OidcIssuer, ...]:
    """Merge entries that name the same issuer into one entry with all of their audiences.

    Raises ValueError if such entries differ in anything else.
    """
    found: dict[str, OidcIssuer] = {}
    for entry in issuers:
        first = found.get(entry.issuer)
        if first is None:
            found[entry.issuer] = entry
        elif first.model_dump(exclude={"audience"}) == entry.model_dump(exclude={"audience"}):
            audiences = first.audiences + entry.audiences
            found[entry.issuer] = first.model_copy(update={"audience": audiences})
        else:
            raise ValueError(
                f"{entry.issuer} is named twice, with different jwks_url, allow_anonymous or "
                "allow_sign_up"
            )
    return tuple(found.values())


def _parsed(value: object) -> object:
    """Parse JSON. If pydantic-settings did, its error would not be that of one field."""
    try:
        return json.loads(value) if isinstance(value, str) else value
    except ValueError as error:
        raise ValueError(f"correct its JSON: {error}") from None


OidcIssuers = Annotated[
    tuple[OidcIssuer, ...], NoDecode, BeforeValidator(_parsed), AfterValidator(merged)
]
