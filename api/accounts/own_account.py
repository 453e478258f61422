"""A signed-in person's own account: read it, change its language or password, and delete it."""

import asyncio
import contextlib
import time
from collections.abc import Sequence

import asyncpg
import orjson
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import BaseRoute, Route

from api.accounts.routes import AuthRoutes, json_response, session_of
from api.callers.tokens import Caller
from api.errors import RequestError
from common.redis import RedisGoneError

_RECENT_S = 300
"""A person who has no password with us may delete their account only if they signed in at their
external token issuer within this many seconds.
"""
_DELETION_S = 1.0
"""The response to an account deletion is delayed by at least this many seconds, so that its timing
reveals nothing.

An alert that was cancelled under duress secretly stays open, and its data is not deleted. Without
the delay, a faster response would show an attacker that such an alert exists.
"""


class AccountRoutes(AuthRoutes):
    """`/auth/me`, `/auth/password` and `/auth/account`."""

    def routes(self) -> Sequence[BaseRoute]:
        return [
            Route("/auth/me", self._answering(self._me), methods=["GET", "PATCH"]),
            Route("/auth/password", self._answering(self._change_password), methods=["POST"]),
            Route("/auth/account", self._answering(self._delete), methods=["DELETE"]),
        ]

    async def _me(self, request: Request) -> Response:
        caller = await self._caller(request)
        await self._admit(request, caller=caller)
        if request.method == "PATCH":
            given = await self._given(request, "language")
            # Require the `language` field here, because `given.language()` would silently default
            # to English.
            given.text("language")
            statement = "select auth.set_language($1, $2)::text"
            row = await self._sql(request, statement, caller.user_id, given.language())
        else:
            row = await self._sql(request, "select auth.my_account($1)::text", caller.user_id)
        return json_response(orjson.Fragment(row[0]), 200)

    async def _change_password(self, request: Request) -> Response:
        caller = await self._caller(request)
        user_id = caller.user_id or ""
        given = await self._given(request, "password", "new_password")
        password, new_password = given.text("password"), given.new_password("new_password")
        sessions = self._sessions()
        old_hash = await self._check_password(request, user_id, password)
        # End the other sessions first, so that the password stays unchanged if Redis is down. They
        # are ended again below, because somebody could sign in with the old password in between.
        await sessions.end_all(user_id, but=session_of(caller))
        new_hash = await self._passwords.hash(new_password)
        statement = "select auth.change_password($1, $2, $3)"
        await self._sql(request, statement, user_id, old_hash, new_hash)
        await sessions.end_all(user_id, but=session_of(caller))
        return Response(status_code=204)

    async def _delete(self, request: Request) -> Response:
        caller = await self._caller(request)
        user_id = caller.user_id or ""
        given = await self._given(request, "password")
        if (await self._sql(request, "select auth.has_account($1)", user_id))[0]:
            await self._check_password(request, user_id, given.text("password"))
        else:
            await self._admit(request, user_id)
            self._check_recent_sign_in(caller)
        statement = "select auth.delete_account($1), current_setting('response.publications', true)"
        _, erased = await self._sql(request, statement, user_id)
        self._publications.publish_all(f"[{erased or ''}]")
        answer_at = time.monotonic() + _DELETION_S
        # Errors in the next two steps, which end the sessions and delete the user's data, are
        # ignored. The account itself is already deleted, so its sessions cannot be refreshed, and
        # the workers and the daily maintenance finish the clean-up.
        with contextlib.suppress(RequestError, RedisGoneError):
            await self._sessions().end_all(user_id)
        with contextlib.suppress(RequestError, asyncpg.PostgresError):
            await self._sql(request, "select auth.empty_account($1)", user_id)
        await asyncio.sleep(answer_at - time.monotonic())
        return Response(status_code=204)

    def _check_recent_sign_in(self, caller: Caller) -> None:
        """Raise unless the token shows a sign-in at an external issuer within the last `_RECENT_S`
        seconds. This replaces the password check for people who have no password with us.
        """
        claims = orjson.loads(caller.claims)
        if claims.get("iss") == self._signing.issuer:
            raise self._refusal("SR230")
        signed_in_at = claims.get("auth_time")
        if not isinstance(signed_in_at, int | float) or abs(time.time() - signed_in_at) > _RECENT_S:
            raise self._refusal("SR232")
