"""The people of the demo: they sign up and call the platform through the client, as an app does."""

import asyncio
import hashlib
import hmac
import time
from collections.abc import Coroutine
from typing import Any, Self
from uuid import uuid4

import httpx
import psycopg
from argon2 import PasswordHasher

from common.settings import settings
from ops.cli.demo.mail import Mail, Message
from ops.shared.errors import OperatorError
from ops.shared.trial import is_trial
from saferoute_client import FileStorage, SafeRoute, SafeRouteError

PHONES = {"Robin": "+442079460101", "Sam": "+442079460102"}
_SIGN_UP_REFUSALS = ("SR055", "SR056")
_ADD_ACCOUNT = """
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values (core.uuid_v7(), %s, now(), %s, 'en')
on conflict do nothing
"""


class Person:
    """A simulated user of the platform at `url`."""

    def __init__(
        self, name: str, url: str, mail: Mail, transport: httpx.AsyncBaseTransport | None = None
    ) -> None:
        self.name, self.phone = name, PHONES[name]
        # An SOS of an interrupted demo must not be sent by the next one.
        storage = FileStorage(":memory:")
        self.api = SafeRoute(url, storage=storage, timeout_s=30, transport=transport)
        self._mail = mail

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.api.close()

    async def sign_in(self) -> None:
        """Sign in if there is no session, or sign up if the account does not exist yet."""
        if await self.token():
            return
        auth, phone, password = self.api.auth, self.phone, self._password()
        try:
            await auth.sign_in(phone=phone, password=password)
        except SafeRouteError as error:
            if error.status != 401:
                raise
            await self._sign_up(password)

    async def token(self) -> str:
        """Return a valid access token, or an empty text if the person is not signed in."""
        return await self.api.auth.token() or ""

    async def call(self, function: str, **arguments: Any) -> Any:
        """Call an API function and return its result. Raises SafeRouteError."""
        return await self.api.call(function, arguments)  # type: ignore[call-overload]

    async def end_everything(self) -> None:
        """End the person's open alerts and watched walks."""
        await self.call("end_all_alerts")
        for watch in await self.call("my_watches"):
            await self.call("end_journey", journey_id=watch["journey_id"])

    async def _sign_up(self, password: str) -> None:
        """Sign up with a code. If a trial has limited its sign-ups, add the account directly."""
        auth, phone, since = self.api.auth, self.phone, time.time()
        try:
            await auth.request_code(phone=phone, purpose="sign_up")
            code = (await self._mail.wait(phone, since))["code"]
            await auth.sign_up(phone=phone, password=password, code=code or "")
        except SafeRouteError as error:
            if error.code not in _SIGN_UP_REFUSALS:
                raise
            if not is_trial(values := settings()):
                raise OperatorError(
                    f"The demo cannot sign {self.name} up, because sign-ups are limited or closed. "
                    "Run it on an installation without a public address or a message provider."
                ) from error
            async with await psycopg.AsyncConnection.connect(values.owner_conninfo) as database:
                await database.execute(_ADD_ACCOUNT, [phone, PasswordHasher().hash(password)])
            await auth.sign_in(phone=phone, password=password)

    def _password(self) -> str:
        """Derive a password that is the same on every run, but differs between installations."""
        secret = settings().session_secret
        if secret is None:
            raise OperatorError("SAFEROUTE_SESSION_SECRET is not set: run `saferoute stack up`")
        key = secret.get_secret_value().encode()
        return hmac.new(key, self.phone.encode(), hashlib.sha256).hexdigest()[:32]


async def meet(robin: Person, sam: Person, mail: Mail) -> None:
    """Sign in Robin and Sam, and make Sam and Alex accepted contacts of Robin."""
    await asyncio.gather(robin.sign_in(), sam.sign_in())
    there = {contact["name"]: contact for contact in await robin.call("my_contacts")}

    async def invitation(name: str, channel: str, address: str) -> Message:
        since = time.time()
        contact = {"name": name, "channel": channel, "address": address, "from_name": robin.name}
        if name in there:
            # A visitor has said no in this contact's name. Invitations are limited, but the old
            # link still works.
            for message in mail.messages(address):
                if robin.name in message["text"] and "/contact#" in message["text"]:
                    return message
            await robin.call("resend_contact_invitation", contact_id=there[name]["contact_id"])
        else:
            await robin.call("add_contact", contact_id=str(uuid4()), **contact)
        return await mail.wait(address, since)

    async def agree(name: str, channel: str, address: str) -> None:
        if name in there and there[name]["state"] == "accepted":
            return
        if not (links := (await invitation(name, channel, address))["links"]):
            raise OperatorError(
                f"the demo's invitation to {name} has no link: run `saferoute check`"
            )
        token = links[0].partition("#")[2]
        await sam.call("accept_contact", token=token)
        if name == sam.name:
            await sam.call("connect_contact", token=token)

    contacts = ((sam.name, "sms", sam.phone), ("Alex", "email", "alex@wexbourne.org"))
    await asyncio.gather(*(agree(*each) for each in contacts))


def run(story: Coroutine[Any, Any, None]) -> None:
    """Run a command's story. Raises OperatorError if one of its calls fails."""
    try:
        asyncio.run(story)
    except SafeRouteError as error:
        raise OperatorError(f"a call of the demo failed: {error}") from error
