"""`/callbacks/telegram/update`: what contacts write to our bot, and the buttons that they press.

Telegram lets the response to a callback carry one call of the Bot API, which we use to answer.
"""

import hmac
import logging
from typing import Annotated, Any
from uuid import UUID

from pydantic import AliasChoices, BaseModel, Field
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.endpoints.callbacks.twilio import Callbacks
from common.providers import telegram
from common.repair import parsed_json
from common.settings import Settings

_LOG = logging.getLogger("saferoute.api")
_LONGEST_NOTICE = 200
"""Telegram's limit for the text that answers a pressed button, in characters."""


class _Chat(BaseModel):
    id: int
    type: str = "private"


class _Message(BaseModel):
    chat: _Chat
    text: Annotated[str, Field(validation_alias=AliasChoices("text", "caption"))] = ""
    """The words under a photo, video or file arrive as its caption."""


class _Press(BaseModel):
    id: str
    sender: Annotated[_Chat, Field(alias="from")]
    data: UUID


class _Update(BaseModel):
    message: _Message | None = None
    callback_query: _Press | None = None


class TelegramCallbacks(Callbacks):
    """The route that receives the bot's updates."""

    def __init__(self, settings: Settings, servers: Servers, catalogue: Catalogue) -> None:
        """Without a bot token in the settings, all updates are rejected."""
        super().__init__(settings, servers, catalogue)
        token = settings.telegram_bot_token
        self._secret = telegram.webhook_secret(token.get_secret_value()) if token else None

    def routes(self) -> list[Route]:
        return [Route(telegram.CALLBACK_PATH, self._update, methods=["POST"])]

    async def _update(self, request: Request) -> Response:
        given = request.headers.get("x-telegram-bot-api-secret-token", "")
        if self._secret is None or not hmac.compare_digest(given.encode(), self._secret.encode()):
            _LOG.warning(
                "[telegram.callback_refused] Refused a callback for Telegram with a wrong secret. "
                "Give the API the same SAFEROUTE_TELEGRAM_BOT_TOKEN as the workers."
            )
            raise self._refusal("SR099")
        try:
            update = _Update.model_validate(parsed_json(await request.body())[0])
        except ValueError:
            update = _Update()  # Telegram would repeat an update that we answered with an error.
        if press := update.callback_query:
            text = await self._answer(press.sender, None, press.data)
            notice = {"text": text[:_LONGEST_NOTICE], "show_alert": True}
            return _call("answerCallbackQuery", callback_query_id=press.id, **notice)
        # In a group, people who never agreed would read the alerts.
        if (message := update.message) and message.chat.type == "private":
            text = await self._answer(message.chat, message.text, None)
            return _call("sendMessage", chat_id=message.chat.id, text=text)
        return Response(status_code=204)

    async def _answer(self, chat: _Chat, text: str | None, delivery_id: UUID | None) -> str:
        known = ("telegram", str(chat.id), text, delivery_id)
        answer = await self._call_task_function("note_chat_update", *known)
        # The answers about an alert are those to an SMS.
        is_about_chat = answer["result"].startswith("messenger_")
        return await self._reply_text(answer, "telegram" if is_about_chat else "sms")


def _call(method: str, **arguments: Any) -> Response:
    return JSONResponse({"method": method, **arguments})
