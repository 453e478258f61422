"""The request body of `/auth` routes: a JSON object of strings, each validated on access."""

import asyncio
import contextlib
import re
from typing import Any
from uuid import UUID

from starlette.requests import Request

from api.catalogue.cache import Contents
from api.endpoints.accounts import addresses, passwords
from api.endpoints.accounts.addresses import Address
from api.rpc.body import json_body, named_arguments

BODY_LIMIT = 16 * 1024
"""The maximum body size, in bytes."""
ADDRESS = ("phone", "email")
"""The two fields that can identify an account. A request must have exactly one of them."""
_CODE = re.compile(r"[0-9]{6}")
_LANGUAGE = re.compile(r"[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}")
_TOKEN = re.compile(r"[A-Za-z0-9_-]{43}")
_DEVICE_LENGTH = 100
_LISTS = ("keep_contacts",)
"""The only arguments that are not strings."""


class Form:
    """The arguments of one request. Accessors raise RequestError for invalid values."""

    def __init__(self, values: dict[str, Any], contents: Contents) -> None:
        """Wrap the parsed `values`. `contents` is the catalogue snapshot that error messages are
        taken from.
        """
        self._values = values
        self._contents = contents

    @classmethod
    async def of(cls, request: Request, contents: Contents, *names: str) -> Form:
        """Parse the JSON body, rejecting members that are not in `names`."""
        body = await json_body(dict(request.headers.raw), request.receive, contents)
        if len(body) > BODY_LIMIT:
            raise contents.error("SR030", f"Send at most {BODY_LIMIT} bytes to this endpoint.")
        values = named_arguments(body or b"{}")
        if not values.keys() <= set(names):
            raise contents.error("SR018", f"Unknown argument. Send only {', '.join(names)}.")
        if not all(name in _LISTS or isinstance(one, str | None) for name, one in values.items()):
            raise contents.error("SR018", "Every argument must be a string.")
        known = {name: value for name, value in values.items() if value is not None}
        return cls(known, contents)

    def has(self, *names: str) -> bool:
        """Return whether any of these arguments was sent."""
        return not self._values.keys().isdisjoint(names)

    def ids(self, name: str) -> list[UUID]:
        """Return an optional list of ids."""
        value = self._values.get(name, [])
        with contextlib.suppress(ValueError):
            if isinstance(value, list):
                return [UUID(str(one)) for one in value]
        raise self._contents.error("SR018", f"{name} must be a list of UUIDs.")

    def token(self) -> str:
        """Return the token of an undo link, checking only its format."""
        token = self.text("token")
        if not _TOKEN.fullmatch(token):
            raise self._contents.error("SR240", "The link is incomplete. Copy all of it.")
        return token

    def text(self, name: str) -> str:
        """Return a required argument."""
        if name not in self._values:
            raise self._contents.error("SR018", f"The argument {name} is missing.")
        return str(self._values[name])

    def one_of(self, name: str, choices: tuple[str, ...]) -> str:
        """Return an argument that must be one of `choices`."""
        if self._values.get(name) not in choices:
            raise self._contents.error("SR018", f"{name} must be one of {', '.join(choices)}.")
        return str(self._values[name])

    def address(self) -> Address:
        """Return the normalized phone number or e-mail address."""
        if len(self._values.keys() & {*ADDRESS}) != 1:
            raise self._contents.error("SR018", "Send phone or email, and not both.")
        if "phone" in self._values:
            address = addresses.phone(self._values["phone"])
            how_to_write: str | None = addresses.HOW_TO_WRITE_A_NUMBER
        else:
            address = addresses.email(self._values["email"])
            how_to_write = None
        if address is None:
            raise self._contents.error("SR045", how_to_write)
        return address

    async def new_password(self, name: str = "password") -> str:
        """Return a new password, rejecting a weak one."""
        password = self.text(name)
        weakness = await asyncio.to_thread(passwords.weakness, password)
        if weakness:
            raise self._contents.error("SR044", weakness)
        return password

    def code(self) -> str:
        """Return the verification code, checking only its format."""
        code = self.text("code").strip()
        if not _CODE.fullmatch(code):
            raise self._contents.error("SR042")
        return code

    def language(self) -> str:
        """Return the language for messages to this person. The default is English."""
        language: str = self._values.get("language", "en")
        if not _LANGUAGE.fullmatch(language):
            raise self._contents.error("SR018", "language must be a BCP 47 tag, as en or pt-BR.")
        return language

    def device(self) -> str:
        """Return the device name that is shown in the list of sessions."""
        device: str = self._values.get("device", "")
        if len(device) > _DEVICE_LENGTH or not device.isprintable():
            limit = f"device must have at most {_DEVICE_LENGTH} printable characters."
            raise self._contents.error("SR018", limit)
        return device
