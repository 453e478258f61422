"""The Telegram channel, which sends through a bot: https://core.telegram.org/bots/api."""

import logging
from typing import Any

from common.providers import telegram
from common.settings import Settings
from worker.channels import Message, Sent
from worker.outside.breakers import Service, turn
from worker.outside.errors import RefusedError, TakenLaterError, TryAgainError
from worker.outside.http import TOTAL_S, Answer, Outgoing

PROVIDER = "telegram"
_SERVICE = Service.of_quota(PROVIDER, 30, 1)
"""A bot may send 30 messages a second free of charge."""
_LOG = logging.getLogger("saferoute.worker")


class Telegram:
    """The client of one bot."""

    def __init__(self, settings: Settings, outgoing: Outgoing) -> None:
        """Raises RefusedError if no bot is set."""
        if settings.telegram_bot_token is None:
            raise RefusedError("channel not configured")
        self._token = settings.telegram_bot_token.get_secret_value()
        self._url = settings.telegram_url.rstrip("/")
        self._public_url = settings.public_url
        self._outgoing = outgoing

    def connect_url(self) -> str:
        """Tell Telegram where to send the bot's updates, and return the URL that starts a chat.

        Raises TryAgainError or RefusedError.
        """
        if self._public_url is None:
            raise RefusedError("Telegram cannot call us back: set SAFEROUTE_PUBLIC_URL")
        self._call(
            "setWebhook",
            url=self._public_url + telegram.CALLBACK_PATH,
            secret_token=telegram.webhook_secret(self._token),
            allowed_updates=["message", "callback_query"],
        )
        return f"https://t.me/{self._call('getMe')['username']}?start="

    def send(self, message: Message) -> Sent:
        """Send the message as plain text. Raises TryAgainError or RefusedError."""
        lines = (message.subject, message.text, message.event.get("link"))
        content: dict[str, Any] = {
            "chat_id": message.address,
            "text": "\n".join(filter(None, lines)),
            "link_preview_options": {"is_disabled": True},
        }
        if label := message.keys.get("button"):
            button = {"text": label, "callback_data": message.idempotency_key}
            content["reply_markup"] = {"inline_keyboard": [[button]]}
        with turn(
            _SERVICE,
            within_s=TOTAL_S,
            is_alarm=message.is_alarm,
            is_call=message.is_call,
            max_wait_s=1,
        ):
            self._call("sendMessage", **content)
        # Telegram numbers messages within each chat, and sends no receipts.
        return Sent(PROVIDER, message.idempotency_key)

    def find(self, message: Message) -> Sent | None:
        """Return None, because a bot cannot list the messages that it has sent."""
        return None

    def _call(self, method: str, **arguments: Any) -> Any:
        url = f"{self._url}/bot{self._token}/{method}"
        answer = self._outgoing.request("POST", url, json=arguments)
        if answer.json().get("ok") is not True:
            raise _error(method, answer)
        return answer.json()["result"]


def _error(method: str, answer: Answer) -> TryAgainError | RefusedError:
    """Map a response to an error. Telegram's description names no chat."""
    found = answer.json()
    code, description = found.get("error_code"), str(found.get("description", ""))[:120]
    reason = f"Telegram answered {method} with HTTP {answer.status} {description}".rstrip()
    if method == "sendMessage" and (code == 403 or "chat not found" in description):
        _LOG.warning(
            "[telegram.blocked] A contact has blocked the Telegram bot, and is disconnected. Their "
            "other channels still work, and they can reconnect on the page of their invitation."
        )
        return RefusedError("endpoint gone")
    if code in (401, 404):
        reason += ": check SAFEROUTE_TELEGRAM_BOT_TOKEN"
        _LOG.error("[telegram.account_problem] %s", reason)
        return TryAgainError(reason, is_account_problem=True)
    if code == 429:
        # The limit may be that of one chat, so it must not hold up the others.
        return TakenLaterError(reason, found.get("parameters", {}).get("retry_after"))
    return RefusedError(reason) if code == 400 else TryAgainError(reason)
