"""Sign a person in and out, and renew their tokens."""

import asyncio
import contextlib
import json
import time
from base64 import urlsafe_b64decode
from collections.abc import Awaitable, Callable
from typing import Any, Unpack

from saferoute_client.client import Token
from saferoute_client.errors import SafeRouteError
from saferoute_client.schemas import CodesForm, SignInForm, SignUpForm, Tokens
from saferoute_client.storage import Storage
from saferoute_client.transport import Http, retrying

REFUSED_TOKEN = ("PGRST301", "PGRST303", "SR041", "SR230")
"""The errors after which a new token may help. A wrong password has status 401 too."""
_SPARE_S = 60
"""A token is renewed this long before it expires."""


def _subject_of(token: str | None) -> str | None:
    """Return the subject of a JWT without verifying it, or None."""
    try:
        return str(json.loads(urlsafe_b64decode((token or "").split(".")[1] + "=="))["sub"])
    except (ValueError, LookupError, TypeError):
        return None


class Auth:
    """The session of one client."""

    def __init__(
        self, http: Http, storage: Storage, given: Token | None, on_sign_in: Callable[[], None]
    ) -> None:
        self._http = http
        self._storage = storage
        self._given = given
        self._last_given = given if isinstance(given, str) else None
        self._on_sign_in = on_sign_in
        self._renewal: asyncio.Task[None] | None = None

    async def request_code(self, **form: Unpack[CodesForm]) -> Any:
        """Have a code sent to a phone number or an e-mail address."""
        if form["purpose"] == "verify":
            return await self.request("POST", "/auth/codes", form)
        return await self._http.send("/auth/codes", form)

    async def sign_up(self, **form: Unpack[SignUpForm]) -> str:
        """Create an account and sign in. Return the person's id."""
        return self.begin(await self._http.send("/auth/sign-up", form))

    async def sign_in(self, **form: Unpack[SignInForm]) -> str:
        """Sign in, and return the person's id."""
        return self.begin(await retrying(lambda: self._http.send("/auth/sign-in", form)))

    def begin(self, tokens: Tokens) -> str:
        """Use the tokens that another call has returned, and return the person's id."""
        self._storage.remove("ended-session")
        self._keep(tokens)
        self._on_sign_in()
        return tokens["user_id"]

    async def sign_out(self) -> None:
        """Forget the session, the walk and the alert. Queued calls wait for her next sign-in."""
        session = self._session()
        for key in ("session", "ended-session", "current-walk", "current-alert"):
            self._storage.remove(key)
        if session:
            with contextlib.suppress(SafeRouteError):  # The session also expires by itself.
                await self._http.send("/auth/sign-out", {"refresh_token": session["refresh"]})

    async def request(self, method: str, path: str, body: object = None) -> Any:
        """Send any other request of `/auth`, once."""
        return await self.authorized(
            lambda token: self._http.send(path, body, method=method, token=token)
        )

    def user_id(self) -> str | None:
        """Return the id of the person who is signed in, or None."""
        if self._given is None:
            return self._session().get("person")
        # After a restart without a network, the app's token function may give nothing.
        known: str | None = self._storage.read("token-owner")
        return _subject_of(self._last_given) if self._last_given else known

    def owner(self) -> str | None:
        """Return whose calls are queued. She can call for help after her session was ended."""
        return self.user_id() or _subject_of(self._last_token())

    async def require_owner(self) -> str:
        """Return the owner, after asking a token function if need be. Raises SR001."""
        if not self.owner():
            await self.token()
        if person := self.owner():
            return person
        raise SafeRouteError(401, "SR001", "Nobody is signed in.")

    async def token(self, refused: str | None = None) -> str | None:
        """Return an access token that is not the refused one, or None if nobody is signed in."""
        if callable(self._given):
            self._last_given = await self._given()
            if self.user_id() != self._storage.read("token-owner"):
                self._storage.write("token-owner", self.user_id())
        if self._given is not None:
            return self._last_given
        session = self._session()
        if session and (session["access"] == refused or time.time() >= session["ends"]):
            if self._renewal is None or self._renewal.done():
                self._renewal = asyncio.create_task(self._renew(session))
            try:
                await asyncio.shield(self._renewal)
            except SafeRouteError:
                if session["access"] == refused or time.time() >= session["ends"] + _SPARE_S:
                    raise
        return self._session().get("access")

    async def authorized(
        self, send: Callable[[str | None], Awaitable[Any]], *, is_sos: bool = False
    ) -> Any:
        """Send with a token, and again with a new one if it is refused.

        An SOS does not wait for a renewal, because the server accepts an expired token for it.
        """
        token = (is_sos and self._last_token()) or await self.token()
        try:
            return await send(token)
        except SafeRouteError as error:
            if error.code not in REFUSED_TOKEN or (renewed := await self.token(token)) in (
                None,
                token,
            ):
                raise
        return await send(renewed)

    async def close(self) -> None:
        """Stop a running renewal. The next start can repeat it."""
        if self._renewal is not None:
            self._renewal.cancel()
            await asyncio.gather(self._renewal, return_exceptions=True)

    def _last_token(self) -> str | None:
        if self._given is not None:
            return self._last_given
        token: str | None = self._session().get("access") or self._storage.read("ended-session")
        return token

    async def _renew(self, session: dict[str, Any]) -> None:
        try:
            tokens = await self._http.send("/auth/refresh", {"refresh_token": session["refresh"]})
        except SafeRouteError as error:
            if error.code != "SR041":
                raise
            tokens = None
        if self._session() != session:
            return  # She has signed out or in meanwhile.
        if tokens:
            self._keep(tokens)
        else:
            self._storage.write("ended-session", session["access"])
            self._storage.remove("session")

    def _session(self) -> dict[str, Any]:
        return self._storage.read("session") or {}

    def _keep(self, tokens: Tokens) -> None:
        session = {
            "access": tokens["access_token"],
            "refresh": tokens["refresh_token"],
            "ends": time.time() + tokens["expires_in"] - _SPARE_S,
            "person": tokens["user_id"],
        }
        self._storage.write("session", session)
