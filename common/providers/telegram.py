"""What the workers and the API must agree on for Telegram: https://core.telegram.org/bots/api."""

import hmac

CALLBACK_PATH = "/callbacks/telegram/update"


def webhook_secret(bot_token: str) -> str:
    """Derive the secret that Telegram sends with each callback, so that it needs no setting."""
    return hmac.new(bot_token.encode(), CALLBACK_PATH.encode(), "sha256").hexdigest()
