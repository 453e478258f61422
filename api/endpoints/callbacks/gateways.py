"""`/callbacks/gateway/...`: receipts and replies from the SMS gateways of the providers file.

Few gateways can sign a request, so each proves itself with its `callback_secret`. The secret
travels in the query string, which neither nginx nor the API logs.
A repeated callback does nothing.
"""

import hmac
import logging
import re
from typing import Any

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.endpoints.callbacks.twilio import CallbackRoutes, uuid_or_none
from common.providers.gateways import Gateway, matches, values_at
from common.providers.providers_file import providers_file
from common.repair import form_fields, is_json, parsed_json
from common.settings import Settings

logger = logging.getLogger("saferoute.api")


class GatewayCallbacks(CallbackRoutes):
    """The routes that receive the gateways' callbacks."""

    def __init__(self, settings: Settings, servers: Servers, catalogue: Catalogue) -> None:
        super().__init__(servers, catalogue)
        self._gateways = providers_file(settings).gateways

    def routes(self) -> list[Route]:
        return [
            Route("/callbacks/gateway/receipt", self._receipt, methods=["GET", "POST"]),
            Route("/callbacks/gateway/reply", self._reply, methods=["GET", "POST"]),
        ]

    async def _receipt(self, request: Request) -> Response:
        """Record whether an SMS was delivered. Intermediate statuses are ignored."""
        gateway = self._authenticated(request)
        if (rules := gateway.receipt) is None:
            raise self._misconfigured(gateway, "add a table `receipt`")
        document = await self._document(request)
        # Receipts of SMS that we did not send through this entry may lack our id.
        ids = values_at(document, rules.id_field)
        reported = self._field(gateway, document, rules.status_field, "receipt.status_field")
        patterns = {"blocked": rules.blocked, "delivered": rules.delivered, "failed": rules.failed}
        status = next((name for name, each in patterns.items() if matches(each, reported)), None)
        if not ids:
            logger.warning(
                "[sms.receipt_without_id] Ignored a delivery receipt from %s, because it has no "
                "message id. Check receipt.id_field in SAFEROUTE_PROVIDERS_FILE.",
                gateway.name,
            )
        elif status is not None:
            key = ids[0]
            await self._note_status(gateway.name, key, status, uuid_or_none(key))
        return _done()

    async def _reply(self, request: Request) -> Response:
        """Handle an incoming SMS. A worker sends our answer."""
        gateway = self._authenticated(request)
        if (rules := gateway.reply) is None:
            raise self._misconfigured(gateway, "add a table `reply`")
        document = await self._document(request)
        key = self._field(gateway, document, rules.id_field, "reply.id_field")
        sender = self._field(gateway, document, rules.from_field, "reply.from_field")
        text = self._field(gateway, document, rules.text_field, "reply.text_field")
        if not 0 < len(key) <= 200:
            raise self._misconfigured(gateway, "correct reply.id_field")
        # A plus that was not percent-encoded arrives as a space. A sender that is no international
        # number, such as a carrier's own notice, cannot be a contact.
        if number := re.fullmatch(r"(?:[+ ]|00)?([1-9][0-9]{6,14})", sender):
            await self._call_task_function("take_reply", gateway.name, f"+{number[1]}", text, key)
        else:
            logger.warning(
                "[sms.reply_ignored] Ignored an SMS reply through %s, because its sender is not an "
                "international number. Make the gateway report numbers with their calling code.",
                gateway.name,
            )
        return _done()

    def _authenticated(self, request: Request) -> Gateway:
        """Return the gateway that the URL names. Raises SR099 unless the secret is its own."""
        gateway = self._gateways.get(request.query_params.get("gateway", ""))
        given = request.query_params.get("secret", "").encode(errors="replace")
        if gateway is not None and gateway.callback_secret is not None:
            if hmac.compare_digest(given, gateway.callback_secret.get_secret_value().encode()):
                return gateway
            logger.warning(
                "[sms.callback_refused] Refused a callback for the SMS gateway %s. If it was "
                "genuine, put the gateway's callback_secret into the address that it calls.",
                gateway.name,
            )
        raise self._refusal("SR099")

    async def _document(self, request: Request) -> dict[str, Any]:
        """Return the fields of the query string, and those of a form or JSON body."""
        body = await self._body(request)
        try:
            fields = parsed_json(body)[0] if is_json(body) else dict(form_fields(body))
        except ValueError:
            raise self._refusal("SR018") from None
        if not isinstance(fields, dict):
            raise self._refusal("SR018")
        return dict(form_fields(request.scope["query_string"])) | fields

    def _field(self, gateway: Gateway, document: object, path: str, setting: str) -> str:
        if not (values := values_at(document, path)):
            raise self._misconfigured(gateway, f"correct {setting}")
        return values[0]

    def _misconfigured(self, gateway: Gateway, remedy: str) -> Exception:
        logger.error(
            "[sms.callback_unreadable] Cannot read a callback of the SMS gateway %s: %s in "
            "SAFEROUTE_PROVIDERS_FILE.",
            gateway.name,
            remedy,
        )
        return self._refusal("SR018")


def _done() -> Response:
    # The body is empty, because some gateways would send it to the phone.
    return Response(b"", 200, {"cache-control": "no-store"}, "text/plain")
