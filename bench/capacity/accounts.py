"""The accounts of the made-up people, each with a real session in Redis."""

from dataclasses import dataclass
from typing import cast

from api.callers.signing import Signing
from api.endpoints.accounts.sessions import Sessions
from bench.capacity.server import OneServer
from bench.sessions import DEVICE, Batch
from common.redis.client import Redis
from common.settings import settings
from ops.shared import logins
from tests.support.aged import user_id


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


async def sign_in_all(server: OneServer, people: int) -> Accounts:
    """Replace the contents of Redis with a session for each person."""
    secret = settings().session_secret
    assert secret is not None
    with server.profile.redis[0].connect(logins.password("redis_password")) as redis:
        redis.flushall(asynchronous=True)
        batch = Batch(redis)
        sessions = Sessions(cast("Redis", batch), secret.get_secret_value().encode())
        tokens = [(await sessions.begin(user_id(number), DEVICE))[1] for number in range(people)]
        batch.flush()
    return Accounts(Signing(settings()), tokens)
