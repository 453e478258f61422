"""Describes an HTTP gateway for SMS: its request, its responses and its callbacks.

The TOML files in this folder are presets, which an entry of the providers file can build on.
"""

import re
import tomllib
from collections.abc import Iterator, Mapping
from importlib.resources import files
from typing import Annotated, Any, Literal, Self

from pydantic import (
    AfterValidator,
    BaseModel,
    ConfigDict,
    Field,
    JsonValue,
    SecretStr,
    model_validator,
)

from common.settings.providers import matching

PLACEHOLDERS = (
    *("to", "to_digits", "text", "sender", "sender_digits", "id", "user", "password"),
    *("receipt_url", "valid_minutes", "valid_seconds", "valid_ms"),
)
_PLACEHOLDER = re.compile(r"\{([^{}]*)\}")

Name = Annotated[
    str, matching(r"[a-z][a-z0-9_-]{0,29}", "a name in lower-case letters, as kannel or backup-2")
]
CallingCode = Annotated[str, matching(r"\+[1-9][0-9]{0,6}", 'a calling code, as "+44"')]


def _compilable(pattern: str) -> str:
    try:
        re.compile(pattern)
    except re.error as error:
        raise ValueError(f'write a regular expression, as "0|OK" ({error})') from None
    return pattern


Pattern = Annotated[str, AfterValidator(_compilable)]


class Section(BaseModel):
    """A table of the providers file. Unknown keys are rejected, because they are typing errors."""

    model_config = ConfigDict(extra="forbid", frozen=True, hide_input_in_errors=True)


class Request(Section):
    """The request that sends one SMS."""

    method: Literal["GET", "POST"] = "POST"
    encoding: Literal["query", "form", "json"] = "form"
    basic_auth: bool = False
    headers: dict[str, str] = Field(default={}, repr=False)
    fields: dict[str, JsonValue] = Field(repr=False)
    unicode_fields: dict[str, JsonValue] = {}
    """Further fields for a text with characters outside the GSM alphabet."""
    receipt_fields: dict[str, JsonValue] = {}
    """Further fields for a message whose receipt is wanted."""

    @model_validator(mode="after")
    def _check_templates(self) -> Self:
        for template in _strings(
            [self.fields, self.unicode_fields, self.receipt_fields, self.headers]
        ):
            if re.search("[{}]", _PLACEHOLDER.sub("", template)):
                raise ValueError("the request has an unmatched brace: write placeholders as {text}")
            if not set(_PLACEHOLDER.findall(template)) <= set(PLACEHOLDERS):
                known = ", ".join(f"{{{name}}}" for name in PLACEHOLDERS)
                raise ValueError(f"a placeholder is unknown: use only {known}")
        used = placeholders_in(self.fields)
        if "text" not in used or not used & {"to", "to_digits"}:
            raise ValueError("request.fields must contain {text}, and {to} or {to_digits}")
        if "text" in placeholders_in(self.headers):
            raise ValueError("a header cannot hold {text}: move it to the fields")
        if self.method == "GET" and self.encoding != "query":
            raise ValueError('a GET request has no body: set encoding = "query"')
        values = [
            *self.fields.values(),
            *self.unicode_fields.values(),
            *self.receipt_fields.values(),
        ]
        if self.encoding != "json" and any(isinstance(value, (dict, list)) for value in values):
            raise ValueError('only JSON can nest fields: set encoding = "json"')
        return self


class Response(Section):
    """How to read the response. Each pattern must match the whole status."""

    status_field: str | None = None
    """The path of the status in a JSON body. If it is not set, the body is the status."""
    id_field: str | None = None
    """The path of the gateway's id of the message. If it is not set, our own id is used."""
    accepted: Pattern
    delayed: Pattern | None = None
    """The accepted statuses which mean that the gateway cannot send at the moment."""
    refused: Pattern | None = None
    blocked: Pattern | None = None
    account_problem: Pattern | None = None


class Receipt(Section):
    """How to read a delivery receipt."""

    id_field: str
    status_field: str
    delivered: Pattern
    failed: Pattern
    blocked: Pattern | None = None


class Reply(Section):
    """How to read an incoming SMS."""

    id_field: str
    from_field: str
    text_field: str


class Gateway(Section):
    """One account at an HTTP gateway."""

    name: Name
    url: Annotated[
        str,
        matching(
            r"https?://[^/?#\s{}]+(/[^?#\s{}]*)?",
            "an address as https://sms.example/send, and put its parameters into request.fields",
        ),
    ]
    sender: str = Field(min_length=1)
    user: str = ""
    password: SecretStr = SecretStr("")
    countries: tuple[CallingCode, ...] = ()
    per_second: int | None = Field(default=None, ge=2)
    callback_secret: SecretStr | None = None
    receipts: bool = True
    replies: bool = True
    request: Request
    response: Response
    receipt: Receipt | None = None
    reply: Reply | None = None

    @model_validator(mode="after")
    def _check(self) -> Self:
        secret = self.callback_secret
        if secret and not re.fullmatch(r"[A-Za-z0-9_-]{32,}", secret.get_secret_value()):
            raise ValueError(
                "callback_secret needs at least 32 letters or digits: "
                "create one with `openssl rand -hex 16`"
            )
        if re.fullmatch(r"[0-9]{3,8}", self.sender) and len(self.countries) != 1:
            raise ValueError('a short code works in one country: name it, as countries = ["+1"]')
        used = placeholders_in([self.request.fields, self.request.headers])
        for name, value in (("user", self.user), ("password", self.password.get_secret_value())):
            if (name in used or self.request.basic_auth) and not value:
                raise ValueError(f"the request needs a {name}: set {name}")
        for value in (self.user, self.password.get_secret_value(), self.sender):
            if not value.isprintable():
                raise ValueError("remove the line break from user, password or sender")
        return self

    @property
    def has_receipts(self) -> bool:
        """Whether the gateway reports deliveries to us."""
        return bool(self.receipts and self.receipt and self.callback_secret)

    @property
    def has_replies(self) -> bool:
        """Whether people can reply. Nobody can reply to a sender that is a name."""
        is_number = self.sender.lstrip("+").isdigit()
        return bool(self.replies and self.reply and self.callback_secret and is_number)


def with_preset(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entry merged over the preset that it names. Raises ValueError."""
    own = dict(entry)
    if (name := own.pop("preset", None)) is None:
        return own
    presets = {
        file.name.removesuffix(".toml"): file
        for file in files(__name__).iterdir()
        if file.name.endswith(".toml")
    }
    if str(name) not in presets:
        raise ValueError(f"unknown preset: write {' or '.join(sorted(presets))}")
    return _merged({"name": name, **tomllib.loads(presets[name].read_text())}, own)


def _merged(base: Mapping[str, Any], own: Mapping[str, Any]) -> dict[str, Any]:
    merged = dict(base)
    for key, value in own.items():
        is_table = isinstance(value, dict) and isinstance(base.get(key), dict)
        merged[key] = _merged(base[key], value) if is_table else value
    return merged


def placeholders_in(template: object) -> set[str]:
    """Return the names of the placeholders in a string, or in a nested list or table."""
    return {name for text in _strings(template) for name in _PLACEHOLDER.findall(text)}


def filled(template: Any, values: Mapping[str, str]) -> Any:
    """Fill in the placeholders of a string, or of a nested list or table.

    Inserted values are not scanned again, and the result is encoded only afterwards. People's text
    therefore cannot become a placeholder or another field.
    """
    if isinstance(template, str):
        return _PLACEHOLDER.sub(lambda found: values[found[1]], template)
    if isinstance(template, dict):
        return {key: filled(value, values) for key, value in template.items()}
    if isinstance(template, list):
        return [filled(value, values) for value in template]
    return template


def values_at(document: object, path: str) -> list[str]:
    """Return the values at a dotted path, as text. A list on the way stands for all its items."""
    if isinstance(document, list):
        return [value for item in document for value in values_at(item, path)]
    if isinstance(document, dict):
        key, _, rest = path.partition(".")
        return values_at(document.get(key), rest)
    if path or document is None:
        return []
    return [str(document).lower() if isinstance(document, bool) else str(document)]


def matches(pattern: str | None, status: str) -> bool:
    """Return whether there is a pattern, and it matches the whole status."""
    return pattern is not None and re.fullmatch(pattern, status, re.DOTALL) is not None


def _strings(template: object) -> Iterator[str]:
    if isinstance(template, str):
        yield template
    elif isinstance(template, (dict, list)):
        for value in template.values() if isinstance(template, dict) else template:
            yield from _strings(value)
