"""`saferoute token`: sign an access token for development or for an operator."""

import uuid
from contextlib import suppress
from typing import Annotated

import psycopg
import typer

from common.security import own_tokens
from common.settings import Settings, settings
from ops.shared import maintenance
from ops.shared.errors import OperatorError

LIFETIME = 12 * 3600
"""The lifetime of a token from `saferoute token`, in seconds."""
_ROLES = ("authenticated", "integrator", "web_anon", "web_operator")
_IS_GRANTED = """
select from pg_roles where rolname = %s and pg_has_role('authenticator', oid, 'member')
"""


def token(
    role: Annotated[
        str, typer.Option(help="Database role the caller becomes; web_operator for the console.")
    ] = "authenticated",
    sub: Annotated[uuid.UUID | None, typer.Option(help="The person: a UUID.")] = None,
    name: Annotated[
        str | None, typer.Option(help="The name that is recorded with an operator's decisions.")
    ] = None,
) -> None:
    """Print a token for development, or for an operator. It is valid for twelve hours."""
    if role not in _ROLES:
        # A DBA may have granted the API further roles. Signing must also work without a database.
        with suppress(psycopg.OperationalError), maintenance.connect() as connection:
            if not connection.execute(_IS_GRANTED, [role]).rowcount:
                raise OperatorError(
                    f"the API has no role {role}: set --role to one of {', '.join(_ROLES)}"
                )
    print(sign(settings(), role, sub, name))


def sign(known: Settings, role: str, sub: uuid.UUID | None, name: str | None = None) -> str:
    """Return a token for this role and person, which expires in `LIFETIME` seconds."""
    claims = {"role": role, "sub": sub and str(sub), "name": name}
    signed = own_tokens.sign(known, {k: v for k, v in claims.items() if v is not None}, LIFETIME)
    if signed is None:
        raise OperatorError(
            "cannot sign a token without a key: run `saferoute keys rotate`, or set "
            "SAFEROUTE_JWT_SECRET"
        )
    return signed
