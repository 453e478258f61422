"""SMS through an HTTP gateway that the providers file describes."""

import json
import logging
import math
import re
from typing import Any

from common.providers.gateways import Gateway, filled, matches, placeholders_in, values_at
from common.providers.gsm import is_gsm
from worker.channels import HURRIED_S, Message, Sent
from worker.channels.sms import valid_s
from worker.outside.breakers import Service, turn
from worker.outside.errors import BlockedError, RefusedError, TryAgainError, UnavailableError
from worker.outside.http import Answer, Outgoing

_LOG = logging.getLogger("saferoute.worker")
_SEND_S = 5.5
_ALARM_SHARE = 0.75
_ALERT_WAIT_S = 0.25
_ACCOUNT_RETRY_S = 60
_SHORTEST_S, _UNLIMITED_S = 20, 36_000
"""How long an SMS may wait at the gateway: at least, and if the message itself sets no limit."""
_BODY_ARGUMENTS = {"query": "params", "form": "data", "json": "json"}
_CODE = re.compile(r"-?[0-9]{1,5}|[A-Za-z_-]{1,24}")
"""A status that is safe to store. Any other may quote the number or the text."""


class GatewaySms:
    """The client for one gateway."""

    def __init__(self, gateway: Gateway, public_url: str | None, outgoing: Outgoing) -> None:
        """Receipts are requested only if there is a `public_url`."""
        self._gateway = gateway
        self._outgoing = outgoing
        self._receipt_url = None
        if gateway.has_receipts and gateway.callback_secret and public_url:
            query = f"gateway={gateway.name}&secret={gateway.callback_secret.get_secret_value()}"
            self._receipt_url = f"{public_url}/callbacks/gateway/receipt?{query}"
        self._alarms = self._others = Service(gateway.name)
        if gateway.per_second is not None:
            alarms = max(1, round(gateway.per_second * _ALARM_SHARE))
            self._alarms = Service.of_quota(gateway.name, alarms, 1)
            self._others = Service.of_quota(gateway.name, max(1, gateway.per_second - alarms), 1)

    def send(self, message: Message) -> Sent:
        """Send the SMS. Raises TryAgainError or RefusedError."""
        gateway = self._gateway
        within_s = HURRIED_S if message.is_hurried else _SEND_S
        with turn(
            self._alarms if message.is_alarm else self._others,
            within_s=within_s,
            is_alarm=message.is_alarm,
            is_call=message.is_call,
            max_wait_s=_ALERT_WAIT_S if message.is_alarm else 0,
            may_be_trial=not message.is_hurried,
        ):
            answer = self._outgoing.request(
                gateway.request.method, gateway.url, within_s=within_s, **self._request(message)
            )
            statuses = self._accepted_statuses(answer)
        id_field = gateway.response.id_field
        ids = values_at(_document(answer), id_field) if id_field else []
        is_delayed = any(matches(gateway.response.delayed, status) for status in statuses)
        return Sent(gateway.name, ids[0] if ids else message.idempotency_key, is_delayed)

    def find(self, message: Message) -> Sent | None:
        """Return None, because gateways have no common way to look up an earlier attempt."""
        return None

    def _request(self, message: Message) -> dict[str, Any]:
        """Return the arguments for httpx, which encodes every value."""
        gateway, request = self._gateway, self._gateway.request
        seconds = max(valid_s(message) or _UNLIMITED_S, _SHORTEST_S)
        values = {
            "to": message.address,
            "to_digits": message.address.lstrip("+"),
            "text": message.text,
            "sender": gateway.sender,
            "sender_digits": gateway.sender.lstrip("+"),
            "id": message.idempotency_key,
            "user": gateway.user,
            "password": gateway.password.get_secret_value(),
            "valid_minutes": str(math.ceil(seconds / 60)),
            "valid_seconds": str(seconds),
            "valid_ms": str(seconds * 1000),
        }
        fields = request.fields | ({} if is_gsm(message.text) else request.unicode_fields)
        # Nothing uses the receipts of messages that are not alarms.
        if self._receipt_url is not None and message.is_alarm:
            values["receipt_url"] = self._receipt_url
            fields |= request.receipt_fields
        return {
            _BODY_ARGUMENTS[request.encoding]: _fields(fields, values),
            "headers": _fields(request.headers, values),
            "auth": (values["user"], values["password"]) if request.basic_auth else None,
        }

    def _accepted_statuses(self, answer: Answer) -> list[str]:
        """Return the response's statuses. Raises unless the settings describe all as accepted."""
        name, rules = self._gateway.name, self._gateway.response
        if rules.status_field is None:
            statuses = [answer.body.decode(errors="replace").strip()]
        else:
            statuses = values_at(_document(answer), rules.status_field)
        others = [status for status in statuses if not matches(rules.accepted, status)]
        if 200 <= answer.status < 300 and statuses and not others:
            return statuses
        status = others[0] if others else ""
        code = f", status {status}" if rules.status_field and _CODE.fullmatch(status) else ""
        reason = f"{name}: not accepted (HTTP {answer.status}{code})"
        if others and matches(rules.blocked, status):
            raise BlockedError(reason, self._gateway.sender)
        if others and matches(rules.refused, status):
            raise RefusedError(reason)
        if answer.status in (401, 402, 403) or (others and matches(rules.account_problem, status)):
            reason += ": check the account's credit, and its entry in SAFEROUTE_PROVIDERS_FILE"
            _LOG.error("[sms.account_problem] An SMS gateway refused a message: %s", reason)
            raise TryAgainError(reason, _ACCOUNT_RETRY_S, is_account_problem=True)
        # After a 500 or 504, the gateway may still have sent the SMS.
        if answer.status in (502, 503):
            raise UnavailableError(reason, answer.retry_after_s)
        if 200 <= answer.status < 300:
            reason += ": if the SMS did arrive, correct response.accepted"
            _LOG.warning(
                "[sms.unexpected_response] An SMS gateway did not confirm an SMS: %s", reason
            )
        raise TryAgainError(reason, answer.retry_after_s, is_limit=answer.status == 429)


def _fields(templates: dict[str, Any], values: dict[str, str]) -> dict[str, Any]:
    """Fill in the templates, and leave out those that ask for a receipt if none is wanted."""
    return {
        name: filled(template, values)
        for name, template in templates.items()
        if placeholders_in(template) <= values.keys()
    }


def _document(answer: Answer) -> object:
    try:
        return json.loads(answer.body)
    except ValueError, RecursionError:
        return None
