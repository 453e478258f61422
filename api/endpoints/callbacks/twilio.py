"""`/callbacks/twilio/...`: delivery statuses of texts and voice calls, and people's replies.

Twilio signs each callback with our account's token and the API's public URL. Unsigned requests are
rejected before the database is queried. Callbacks are idempotent, so replaying one has no effect.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import Any
from urllib.parse import parse_qsl
from uuid import UUID
from xml.etree import ElementTree

import orjson
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import Route

from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.shared.errors import RequestError
from common.providers import gsm, replies, twilio, twilio_codes
from common.repair import form_fields
from common.settings import Settings

BODY_LIMIT = 32 * 1024
"""The maximum form size in bytes. The longest SMS (1,600 characters) takes at most 15,000."""
_TIMEOUT = 5.0
_PAUSES_S = (0.3, 1.0)
"""The pauses, in seconds, before each retry of a status callback whose message id is not in
the database.

We retry because the callback can arrive before the worker that sent the message has stored that id.
"""
_STATUSES = {
    "delivered": "delivered",
    "read": "read",
    "undelivered": "failed",
    "failed": "failed",
    # Voice calls. "completed" is no delivery, because voicemail completes calls too. Only
    # `AnsweredBy` ("human", "machine_...", "fax") shows whether a person was reached.
    "initiated": "sent",
    "completed": "ended",
    "busy": "failed",
    "no-answer": "failed",
    "canceled": "failed",
    "human": "delivered",
    "machine_start": "machine",
    "machine_end_beep": "machine",
    "machine_end_silence": "machine",
    "machine_end_other": "machine",
    "fax": "machine",
}
"""Maps Twilio's statuses to our delivery statuses. Statuses that are not listed add no information
and are ignored.
"""
_RETRY_AFTER_S = 30
"""Seconds until an SMS is sent again after a transient failure.

The value matches how long Twilio blocks messages that were sent too often (error 14107).
"""

logger = logging.getLogger("saferoute.api")

Form = dict[str, str]


class CallbackRoutes:
    """What the callbacks of all providers share."""

    def __init__(self, servers: Servers, catalogue: Catalogue) -> None:
        self._servers = servers
        self._catalogue = catalogue

    async def _body(self, request: Request) -> bytes:
        body = b""
        try:
            async for chunk in request.stream():
                body += chunk
                if len(body) > BODY_LIMIT:
                    raise self._refusal("SR030")
        except ClientDisconnect:
            raise self._refusal("SR035") from None
        return body

    async def _note_status(self, provider: str, *report: Any) -> None:
        """Record a message's status. `report` has the arguments of `tasks.note_provider_status`."""
        for pause in (*_PAUSES_S, None):
            is_known = await self._call_task_function("note_provider_status", provider, *report)
            if is_known or pause is None:
                break
            await asyncio.sleep(pause)

    async def _call_task_function(self, function: str, *arguments: Any) -> Any:
        """Call a function of schema `tasks` and return its parsed result."""
        places = ", ".join(f"${number + 1}" for number in range(len(arguments)))
        # Emit a WAL message, because a commit waits for a standby only if it wrote WAL. A repeated
        # callback may write nothing else. It must still wait, because the first attempt may have
        # committed without reaching a standby.
        statement = (
            f"select tasks.{function}({places})::text as answer, "
            "pg_logical_emit_message(true, 'saferoute', '')"
        )
        # During a failover, wait for a primary instead of failing. We cannot rely on Twilio to
        # repeat the callback: it retries for at most 15 s, and only if the callback URL enables
        # retries. Repeating the write is safe, because it is idempotent.
        rows = await self._servers.write(
            statement, arguments, _TIMEOUT, is_priority=True, is_repeatable=True
        )
        answer = rows[0]["answer"]
        return orjson.loads(answer) if answer else None  # The text of `void` is empty.

    def _refusal(self, code: str) -> RequestError:
        return self._catalogue.contents.error(code)


class Callbacks(CallbackRoutes):
    """The routes that receive Twilio's callbacks."""

    def __init__(self, settings: Settings, servers: Servers, catalogue: Catalogue) -> None:
        """Take the Twilio auth token and our public URL from the settings. If either is missing,
        signatures cannot be verified, so all callbacks are rejected.
        """
        token = settings.twilio_auth_token
        self._token = token.get_secret_value() if token else None
        self._public_url = settings.public_url
        super().__init__(servers, catalogue)

    def routes(self) -> list[Route]:
        handlers = {"status": self._status, "sms": self._sms, "voice": self._voice}
        return [
            Route(f"/callbacks/twilio/{name}", self._answering(handler), methods=["POST"])
            for name, handler in handlers.items()
        ]

    async def _status(self, request: Request, form: Form) -> Response:
        """Record the status of a text or voice call, and whether a person or a machine
        picked up.
        """
        sid = form.get("MessageSid") or form.get("CallSid")
        reported = form.get("AnsweredBy") or form.get("MessageStatus") or form.get("CallStatus")
        code = form.get("ErrorCode", "")
        if code == str(twilio_codes.BLOCKED):
            sender = form.get("From") or form.get("MessagingServiceSid")
            await self._call_task_function("note_blocked_number", form.get("To"), sender)
        status = _STATUSES.get(reported or "")
        if sid is None or status is None:
            return Response(status_code=204)
        error = f"twilio: error {code}" if code else None
        retry_s = _RETRY_AFTER_S if code in map(str, twilio_codes.PASSING_REPORTS) else None
        if problem := twilio_codes.account_problem(code, form.get("To", "")):
            logger.error("[twilio.account_problem] Could not deliver a message: %s", problem)
            error, retry_s = problem, twilio_codes.ACCOUNT_RETRY_S
        if status == "failed" and code == str(twilio_codes.BLOCKED):
            status = "blocked"
        known = [sid, status, _delivery_id(request), error, retry_s, problem is not None]
        await self._note_status("twilio", *known)
        return Response(status_code=204)

    async def _sms(self, _request: Request, form: Form) -> Response:
        """Handle an SMS sent to our number, and reply to it if needed."""
        text, kind = form.get("Body", ""), form.get("OptOutType")
        # If Twilio classified the message as STOP or START (`OptOutType`), use that instead of the
        # text, because Twilio recognizes more opt-out words than we do. The exceptions are the
        # texts CANCEL and END, which are passed on unchanged, because the sender may want to end an
        # alert rather than unsubscribe.
        if kind in ("STOP", "START") and text.strip().upper() not in ("CANCEL", "END"):
            text = kind
        response = ElementTree.Element("Response")
        known = [form.get("From", ""), text, form.get("To"), form.get("MessageSid")]
        answer = await self._call_task_function("note_reply", "twilio", *known)
        if answer is not None:
            ElementTree.SubElement(response, "Message").text = await self._reply_text(answer, "sms")
        return _xml(response)

    async def _voice(self, request: Request, form: Form) -> Response:
        """Handle a key that a contact or a walker pressed during one of our voice calls."""
        delivery_id = _delivery_id(request)
        if delivery_id is None:
            raise self._refusal("SR018")
        answer = await self._call_task_function(
            "note_keypress", delivery_id, form.get("Digits", "")
        )
        response = place = ElementTree.Element("Response")
        if answer["result"] == "not_understood":
            action = f"{self._public_url}{request.url.path}?id={delivery_id}{twilio.REPEATED}"
            how = {"action": action, "numDigits": "1", "timeout": "8"}
            place = ElementTree.SubElement(response, "Gather", how)
        twilio.say(place, await self._reply_text(answer, "voice"), answer.get("language", "en"))
        return _xml(response)

    async def _reply_text(self, answer: dict[str, Any], channel: str) -> str:
        """Return our reply to an SMS or a key press."""
        template, language = replies.template_of(answer), answer.get("language") or "en"
        found = answer
        if "body" not in found:
            found = await self._call_task_function("message_template", template, channel, language)
        text = replies.filled(found["body"], answer)
        return gsm.simplified(text, language) if channel == "sms" else text

    async def _signed(self, request: Request) -> Form:
        """Verify Twilio's signature and return the form's repaired fields. Raises SR099 if the
        signature is invalid.
        """
        body = await self._body(request)
        # The signature covers the fields as they were sent, and not as we repair them.
        exactly = "surrogateescape"
        fields = parse_qsl(body.decode(errors=exactly), keep_blank_values=True, errors=exactly)
        signature = request.headers.get("x-twilio-signature", "")
        query = f"?{request.url.query}" if request.url.query else ""
        url = f"{self._public_url}{request.url.path}{query}"
        is_ours = self._token is not None and self._public_url is not None
        if not is_ours or not twilio.is_signed(self._token or "", url, fields, signature):
            raise self._refusal("SR099")
        return dict(form_fields(body))

    def _answering(
        self, handler: Callable[[Request, Form], Awaitable[Response]]
    ) -> Callable[[Request], Awaitable[Response]]:
        async def answer(request: Request) -> Response:
            return await handler(request, await self._signed(request))

        return answer


def _delivery_id(request: Request) -> UUID | None:
    """Return the delivery id from the callback URL that we gave to Twilio, if it is valid."""
    return uuid_or_none(request.query_params.get("id", ""))


def uuid_or_none(text: str) -> UUID | None:
    """Return the UUID that `text` spells, if it is one."""
    try:
        return UUID(text)
    except ValueError:
        return None


def _xml(response: ElementTree.Element) -> Response:
    headers = {"cache-control": "no-store", "x-content-type-options": "nosniff"}
    return Response(twilio.twiml(response), 200, headers, "text/xml; charset=utf-8")
