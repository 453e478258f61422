"""The accounts of the made-up people, each with a real session in Redis."""

from dataclasses import dataclass
from typing import cast

import psycopg

from api.callers.signing import Signing
from api.endpoints.accounts.passwords import Passwords
from api.endpoints.accounts.sessions import Sessions
from bench.capacity.data import PERSON
from bench.capacity.server import OneServer
from bench.sessions import DEVICE, Batch
from common.redis.client import Redis
from common.settings import settings
from ops.shared import logins

PASSWORD = "a made-up password"
_USERS = f"""
insert into core.users (user_id, email, email_verified_at, password_hash, language)
select ('{PERSON}' || lpad(to_hex(n), 12, '0'))::uuid, n || '@people.example', now(), %s, 'en'
from generate_series(0, %s - 1) as n
"""


@dataclass(frozen=True)
class Accounts:
    """The sessions of the simulated users."""

    signing: Signing
    refresh_tokens: list[str]
    """Each person's newest refresh token, in the order of `Person.number`."""

    def access_token(self, number: int) -> str:
        """Return an access token for a person's session, without the cost of a call to the API."""
        session_id = self.refresh_tokens[number].split(".")[2]
        return str(self.signing.token(user_id(number), session_id))


def user_id(number: int) -> str:
    """Return the id of a person's account."""
    return f"{PERSON}{number:012x}"


def credentials(number: int) -> dict[str, str]:
    """Return the body of a person's request to `/auth/sign-in`."""
    return {"email": f"{number}@people.example", "password": PASSWORD, "device": DEVICE}


async def sign_in_all(server: OneServer, db: psycopg.Connection, people: int) -> Accounts:
    """Create the accounts if necessary, and replace the contents of Redis with their sessions."""
    if not db.execute("select 1 from core.users where user_id = %s", [user_id(0)]).fetchall():
        db.execute(_USERS, [await Passwords().hash(PASSWORD), people])
        db.execute("vacuum analyze core.users")
    secret = settings().session_secret
    assert secret is not None
    with server.profile.redis[0].connect(logins.password("redis_password")) as redis:
        redis.flushall(asynchronous=True)
        batch = Batch(redis)
        sessions = Sessions(cast("Redis", batch), secret.get_secret_value().encode())
        tokens = [(await sessions.begin(user_id(number), DEVICE))[1] for number in range(people)]
        batch.flush()
    return Accounts(Signing(settings()), tokens)
