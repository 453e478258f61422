"""Twilio's callback signatures, and TwiML for voice calls."""

import base64
import hashlib
import hmac
import re
from collections.abc import Iterable
from urllib.parse import urlsplit
from xml.etree import ElementTree

from common import languages

REPEATED = "#rc=5&rp=all"
"""The suffix for callback URLs that makes Twilio retry a failed callback.

https://www.twilio.com/docs/usage/webhooks/webhooks-connection-overrides
"""
_NOT_XML = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_PORTS = {"https": 443, "http": 80}


def say(parent: ElementTree.Element, text: str, language: str, times: int = 1) -> None:
    """Add spoken text to a TwiML element."""
    known = languages.read("language")
    spoken = known.get(language, known["en"])
    how = {"language": spoken["voice_locale"], "voice": spoken["voice"], "loop": str(times)}
    ElementTree.SubElement(parent, "Say", how).text = text


def twiml(response: ElementTree.Element) -> str:
    """Serialize a TwiML document, without the characters that XML forbids."""
    return _NOT_XML.sub("", ElementTree.tostring(response, encoding="unicode"))


def is_signed(token: str, url: str, form: Iterable[tuple[str, str]], signature: str) -> bool:
    """Return whether a callback's `signature` is valid for this auth token, URL and form.

    The signature is an HMAC-SHA1 of the URL and the fields sorted by name:
    https://www.twilio.com/docs/usage/security. Twilio includes the URL's port in some signatures
    and omits it from others, so both forms are accepted. Bytes of a field that are not UTF-8 must
    be given as surrogate escapes.
    """
    fields = "".join(name + value for name, value in sorted(set(form)))
    expected = [_signature(token, each + fields) for each in _spellings(url)]
    sent = signature.encode()
    # Always compare with both URLs, so that the timing does not reveal which one matched.
    found = [hmac.compare_digest(each, sent) for each in expected]
    return any(found)


def _signature(token: str, text: str) -> bytes:
    signed = text.encode(errors="surrogateescape")
    return base64.b64encode(hmac.digest(token.encode(), signed, hashlib.sha1))


def _spellings(url: str) -> tuple[str, str]:
    """Return the URL with and without its port."""
    parts = urlsplit(url)
    if parts.port is None:
        return url, parts._replace(netloc=f"{parts.netloc}:{_PORTS.get(parts.scheme)}").geturl()
    return url, parts._replace(netloc=parts.netloc.removesuffix(f":{parts.port}")).geturl()
