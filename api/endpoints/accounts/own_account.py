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

from api.endpoints.accounts.routes import REMOVE_DEVICES, AuthRoutes, json_response
from api.shared.errors import RequestError
from common.redis.client import RedisUnavailableError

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
        password, new_password = given.text("password"), await given.new_password("new_password")
        old_hash = await self._check_password(request, caller, password)
        async with self._ending_sessions(user_id, but=caller.session_id):
            new_hash = await self._passwords.hash(new_password)
            await self._sql(request, REMOVE_DEVICES, user_id, None, caller.session_id)
            statement = "select auth.change_password($1, $2, $3)"
            await self._sql(request, statement, user_id, old_hash, new_hash)
        return await self._changed()

    async def _delete(self, request: Request) -> Response:
        caller = await self._caller(request)
        user_id = caller.user_id or ""
        given = await self._given(request, "password")
        await self._confirm(request, caller, given)
        statement = "select auth.delete_account($1), current_setting('response.publications', true)"
        _, erased = await self._sql(request, statement, user_id)
        self._publications.publish_all(f"[{erased or ''}]")
        answer_at = time.monotonic() + _DELETION_S
        # Errors in the next two steps, which end the sessions and delete the user's data, are
        # ignored. The account itself is already deleted, so its sessions cannot be refreshed, and
        # the workers and the daily maintenance finish the clean-up.
        with contextlib.suppress(RequestError, RedisUnavailableError):
            await self._sessions().end_all(user_id)
        with contextlib.suppress(RequestError, asyncpg.PostgresError):
            await self._sql(request, "select auth.empty_account($1)", user_id)
        await asyncio.sleep(answer_at - time.monotonic())
        return Response(status_code=204)
