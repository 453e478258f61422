"""Code shared by the `/auth` routes: the caller, rate limits, SQL, sessions and passwords."""

from collections.abc import Awaitable, Callable
from functools import wraps
from typing import Any

import orjson
from starlette.requests import Request
from starlette.responses import Response

from api.accounts.form import Form
from api.accounts.passwords import Passwords, TooManyHashesError
from api.accounts.sessions import NotASessionError, Sessions
from api.callers.limits import Limits
from api.callers.signing import Signing
from api.callers.tokens import ANONYMOUS, Caller, Tokens
from api.database.servers import Servers
from api.errors import RequestError
from api.rpc.catalogue import Catalogue
from api.rpc.publications import Publications
from common.redis import Redis, RedisGoneError
from common.settings import Settings

TIMEOUT = 5.0
"""Seconds that one statement may take."""

Handler = Callable[[Request], Awaitable[Response]]


class AuthRoutes:
    """The base class for the handlers of the `/auth` routes."""

    def __init__(
        self,
        settings: Settings,
        servers: Servers,
        catalogue: Catalogue,
        redis: Redis,
        limits: Limits,
        signing: Signing,
        tokens: Tokens,
        publications: Publications,
    ) -> None:
        """Store the shared services. If no session secret is configured, there is no session store,
        so nobody can sign in.
        """
        self._servers = servers
        self._catalogue = catalogue
        self._limits = limits
        self._signing = signing
        self._tokens = tokens
        self._publications = publications
        self._passwords = Passwords()
        secret = settings.session_secret
        self._session_store = (
            Sessions(redis, secret.get_secret_value().encode()) if secret else None
        )

    def close(self) -> None:
        """Stop the threads that hash passwords."""
        self._passwords.close()

    def _answering(self, handler: Handler) -> Callable[[Request], Awaitable[Response]]:
        """Wrap a handler: add rate-limit headers, and turn common failures into API errors."""

        @wraps(handler)
        async def answer(request: Request) -> Response:
            try:
                response = await handler(request)
                response.raw_headers.extend(getattr(request.state, "limits", ()))
                return response
            except NotASessionError:
                raise self._refusal("SR041") from None
            except (RedisGoneError, TooManyHashesError):
                raise self._refusal("SR047") from None

        return answer

    def _sessions(self) -> Sessions:
        if self._session_store is None or not self._signing.is_ready:
            raise self._refusal("SR047")
        return self._session_store

    async def _sql(self, request: Request, statement: str, *arguments: Any) -> Any:
        """Run a statement on the primary and return its first row, or None.

        Even reads use the primary, because a lagging standby would still accept a replaced
        password.
        """
        is_priority = self._is_priority(request)
        rows = await self._servers.write(statement, arguments, TIMEOUT, is_priority=is_priority)
        return rows[0] if rows else None

    def _is_priority(self, request: Request) -> bool:
        return self._class(request) in self._catalogue.contents.priority_classes

    def _class(self, request: Request) -> str:
        """Return the rate-limit class of the request's path. Only the first two segments count, so
        `/auth/sessions/{id}` has the class of `/auth/sessions`.
        """
        path = "/".join(request.url.path.split("/")[:3])
        return self._catalogue.contents.path_classes.get(path, "writes")

    async def _admit(
        self, request: Request, named: str | None = None, caller: Caller = ANONYMOUS
    ) -> None:
        """Apply the rate limits. Call this before looking up an account.

        `named` is the phone number, e-mail address or user id that the request is about. Requests
        about it are counted against a separate limit, whoever sends them.
        """
        client = request.client.host if request.client else ""
        request.state.limits = await self._limits.admit(self._class(request), caller, client, named)

    async def _caller(self, request: Request) -> Caller:
        authorization = request.headers.get("authorization")
        caller = await self._tokens.caller(authorization.encode() if authorization else None)
        if caller.user_id is None:
            raise self._refusal("SR001")
        return caller

    async def _person(self, request: Request) -> str:
        user_id = (await self._caller(request)).user_id
        assert user_id is not None
        return user_id

    async def _given(self, request: Request, *names: str) -> Form:
        return await Form.of(request, self._catalogue.contents, *names)

    def _refusal(self, code: str) -> RequestError:
        return self._catalogue.contents.error(code)

    async def _check_password(self, request: Request, user_id: str, password: str) -> str:
        """Check a signed-in user's password, and return the stored hash. The attempt counts against
        the rate limits. Raises SR040 if the password is wrong, and SR048 if the user has no
        password.
        """
        # Count the attempts by user id rather than by a phone number or e-mail address in the
        # request. A thief who is guessing the password could send a different one each time.
        await self._admit(request, user_id)
        row = await self._sql(request, "select auth.password_of($1) as password_hash", user_id)
        known: str | None = row["password_hash"]
        if known is None:
            raise self._refusal("SR048")
        if not await self._passwords.verify(known, password):
            raise self._refusal("SR040")
        return known


def session_of(caller: Caller) -> str | None:
    """Return the session id in the caller's token, or None for a token of another issuer."""
    session: str | None = orjson.loads(caller.claims).get("sid")
    return session


def json_response(body: object, status: int) -> Response:
    """Return a JSON response that must not be cached."""
    headers = {"cache-control": "no-store", "x-content-type-options": "nosniff"}
    return Response(orjson.dumps(body), status, headers, "application/json; charset=utf-8")
