"""Sign a person in and out, and renew their tokens."""

import asyncio
import contextlib
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any, Unpack

from saferoute_client.errors import SafeRouteError
from saferoute_client.guard import FIRST_READ_S
from saferoute_client.listeners import notify
from saferoute_client.provider import ASK_S, Doubt, Provider, Token, subject_of
from saferoute_client.schemas import CodesForm, SignInForm, SignUpForm, Tokens
from saferoute_client.transport import Http, retrying
from saferoute_client.values import Values

_ENDED = ("SR041", "SR230")
REFUSED_TOKEN = ("PGRST301", "PGRST303", *_ENDED)
"""The errors after which a new token may help. A wrong password has status 401 too."""
_SPARE_S = 60
"""A token is renewed this long before it expires."""


@dataclass(slots=True)
class Caller:
    """A call is sent only with tokens of `person`. If that is None, the first attempt sets it."""

    person: str | None = None


class Auth:
    """The session of one client."""

    def __init__(
        self,
        http: Http,
        values: Values,
        given: Token | None,
        on_sign_in: Callable[[], None],
        before_sign_out: Callable[[], Awaitable[None]],
    ) -> None:
        self._http = http
        self._values = values
        self._provider = None if given is None else Provider(given, values, on_sign_in)
        self._listeners: list[Callable[[str | None], object]] = []
        self._last_access: str | None = None  # An SOS uses it if the storage is erased.
        self._announced: str | None = None
        self._on_sign_in = on_sign_in
        self._before_sign_out = before_sign_out
        self._renewal: asyncio.Task[None] | None = None
        self.owner()  # Read the session now, because the storage may fail before an SOS.

    def on_ended(self, listener: Callable[[str | None], object]) -> None:
        """Call `listener` with the person's id when her session has ended without `sign_out`."""
        self._listeners.append(listener)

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
        if not self._keep(tokens):
            # A full storage must not bring the last person back at the next start.
            self._values.write("session", None)
            self._keep(tokens)
        self._values.write("ended-session", None)
        self._on_sign_in()
        return tokens["user_id"]

    async def sign_out(self) -> bool:
        """Forget the session, the walk and the alert, and return whether the storage has too.

        Her queued calls are first tried for a few seconds. The rest wait for her next sign-in.
        """
        leaving = self.owner()
        await self._before_sign_out()
        if leaving and self.owner() not in (None, leaving):
            return True  # The next person has signed in meanwhile.
        session = self._session()
        if self._provider:
            self._provider.forget()
        # The empty token tells other clients that she has left, and the storage was not erased.
        self._values.write("ended-session", "")
        is_forgotten = self._values.write("session", None)
        for key in ("current-walk", "current-alert"):
            self._values.write(key, None)
        if session:
            with contextlib.suppress(SafeRouteError):  # The session also expires by itself.
                await self._http.send("/auth/sign-out", {"refresh_token": session["refresh"]})
        return is_forgotten

    async def request(self, method: str, path: str, body: object = None) -> Any:
        """Send any other request of `/auth`, once."""
        return await self.authorized(
            lambda token: self._http.send(path, body, method=method, token=token)
        )

    def user_id(self) -> str | None:
        """Return the id of the person who is signed in, or None."""
        return self._provider.known_owner() if self._provider else self._session().get("person")

    def is_signed_in(self, person: str | None) -> bool:
        """Return whether this person has a session that is not known to have ended."""
        has_ended = self._provider and self._announced and self._provider.last == self._announced
        return self.user_id() == person and not has_ended

    def owner(self) -> str | None:
        """Return whose calls are queued. She can call for help after her session was ended."""
        return self.user_id() or subject_of(self._last_token())

    async def ask_owner(self) -> str | None:
        """Return the owner, after asking a token function."""
        found = await self._identify(ASK_S)
        return found.person if isinstance(found, Doubt) else found

    async def require_owner(self) -> str:
        """Return the person to whom a new call belongs. Raises SafeRouteError if there is none."""
        found = await self.require_identity(ASK_S)
        return found.person if isinstance(found, Doubt) else found

    async def require_identity(self, timeout_s: float) -> str | Doubt:
        """Return the owner, or a doubt if a token function takes longer than `timeout_s`."""
        until = time.monotonic() + FIRST_READ_S
        while not (found := await self._identify(timeout_s)):
            if self._provider or self._values.knows("session"):
                raise SafeRouteError(401, "SR001", "Nobody is signed in.")
            if time.monotonic() > until:
                raise SafeRouteError(0, "", "The storage of this device cannot be read.")
            await asyncio.sleep(0.25)
        if self._provider:
            self._provider.confirm(found.person if isinstance(found, Doubt) else found)
        return found

    async def token(self, refused: str | None = None) -> str | None:
        """Return an access token that is not the refused one, or None if nobody is signed in."""
        if self._provider:
            return await self._provider.token()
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
        self,
        send: Callable[[str | None], Awaitable[Any]],
        *,
        is_sos: bool = False,
        caller: Caller | None = None,
    ) -> Any:
        """Send with a token, and again with a new one if it is refused.

        An SOS does not wait for a renewal, because the server accepts an expired token for it.
        """
        caller = caller or Caller()
        if caller.person is None and (is_sos or not self._provider):
            caller.person = await self.ask_owner()

        async def send_as_caller(token: str | None) -> Any:
            person = subject_of(token)
            caller.person = caller.person or person
            if person not in (None, caller.person):
                raise SafeRouteError(
                    401, "", "Somebody else has signed in since this call was made."
                )
            return await send(token)

        token = (is_sos and caller.person and self._last_token()) or await self.token()
        try:
            try:
                return await send_as_caller(token)
            except SafeRouteError as error:
                renewed = await self.token(token) if error.code in REFUSED_TOKEN else None
                if renewed in (None, token):
                    raise
            return await send_as_caller(token := renewed)
        except SafeRouteError as error:
            if token and error.code in _ENDED:
                self._end(token)
            raise

    async def close(self) -> None:
        """Stop a running renewal. The next start can repeat it."""
        if self._provider:
            self._provider.close()
        if self._renewal is not None and not self._renewal.done():
            self._renewal.cancel()
            await asyncio.gather(self._renewal, return_exceptions=True)

    async def _identify(self, timeout_s: float) -> str | Doubt | None:
        return await self._provider.identify(timeout_s) if self._provider else self.owner()

    def _last_token(self) -> str | None:
        if self._provider:
            return self._provider.last
        token: str | None = self._session().get("access") or self._values.read("ended-session")
        return token or self._last_access

    async def _renew(self, session: dict[str, Any]) -> None:
        try:
            tokens = await self._http.send("/auth/refresh", {"refresh_token": session["refresh"]})
        except SafeRouteError as error:
            if error.code not in _ENDED:
                raise
            tokens = None
        if self._session() != session:
            return  # She has signed out or in meanwhile.
        if tokens:
            self._keep(tokens)
        else:
            self._end(session["access"])

    def _end(self, access: str) -> None:
        if not self._provider:
            if self._session().get("access") != access:
                return
            self._values.write("ended-session", access)
            self._values.write("session", None)
        self._announce(access)

    def _announce(self, access: str) -> None:
        if access != self._announced:
            self._announced = access
            for listener in self._listeners:
                notify(listener, subject_of(access))

    def _session(self) -> dict[str, Any]:
        session: dict[str, Any] = self._values.read("session") or {}
        if session:
            self._last_access = session["access"]
        elif self._last_access and self._values.read("ended-session") == "":
            self._last_access = None
        elif self._last_access:  # The session has ended elsewhere, or the storage was erased.
            self._announce(self._last_access)
        return session

    def _keep(self, tokens: Tokens) -> bool:
        self._last_access = tokens["access_token"]
        session = {
            "access": tokens["access_token"],
            "refresh": tokens["refresh_token"],
            "ends": time.time() + tokens["expires_in"] - _SPARE_S,
            "person": tokens["user_id"],
        }
        return self._values.write("session", session)
