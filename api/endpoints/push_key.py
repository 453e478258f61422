"""The public key with which browsers subscribe to this server's notifications."""

import logging
from base64 import urlsafe_b64encode

from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from py_vapid import Vapid02

from common.settings import Settings

logger = logging.getLogger("saferoute.api")


def public_push_key(settings: Settings) -> str:
    """Return the VAPID public key in base64url, or "" if web push is not set up."""
    if settings.vapid_private_key is None or settings.vapid_contact is None:
        return ""
    try:
        key = Vapid02.from_string(settings.vapid_private_key.get_secret_value()).public_key
    except ValueError:
        # Log the error instead of raising it. If a bad push key stopped the API from starting, no
        # SOS would get through.
        logger.error(
            "[push.key_invalid] Browsers cannot subscribe to notifications. Correct "
            "SAFEROUTE_VAPID_PRIVATE_KEY: it must be 32 bytes in base64url."
        )
        return ""
    point = key.public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
    return urlsafe_b64encode(point).decode().rstrip("=")
