"""The costliest texts and requests that we know each entrance to admit."""

import json
import random
import uuid
from collections.abc import Callable
from functools import partial
from typing import Any

from api.rpc.body import BODY_LIMIT
from tests.fixtures.twilio import TOKEN
from tests.fixtures.webhooks import signature

LONGEST_SMS = 1600
Request = dict[str, Any]
"""The arguments of `httpx.Client.request`."""

_PIECES = {
    "letters from a pocket": "asdfghjkl",
    "one letter": ["a"],
    "stretched words": ["heeelp ", "nooo "],
    "prose": "she is not at the shop and I will go there now".replace(" ", " |").split("|"),
    "thumbs": ["👍"],
    "many emoji": [chr(code) for code in range(0x1F600, 0x1F640)],
    "clauses": ["ok,", "a,", "help,"],
    "numbers": ["1234 x ", "12-34 y "],
    "coordinates": ["51.213 "],
    "links": ["http://", "a.bc/"],
    "quotations": ['"a quotation of ours" '],
    "accents": "\u0301\u0316",
    "a ligature of four words": ["\ufdfa"],
}
TEXT_KINDS = tuple(_PIECES)
_SLOW_PATTERN = r"((\s*|){8,}|(\s[\u0001-\uffff]*[[:alpha:]]{20,}\w*)|(|[^a]){0,60})?c"


def text(kind: str, length: int) -> str:
    """Return a text of this kind, which is the same in every run."""
    return "".join(random.Random(kind).choices(_PIECES[kind], k=length))[:length]


def sms(url: str, number: str, body: str) -> Request:
    """Return Twilio's callback for an SMS from this number."""
    path = "/callbacks/twilio/sms"
    form = {"From": number, "To": "+15005550006", "Body": body, "MessageSid": uuid.uuid4().hex}
    headers = {"x-twilio-signature": signature(TOKEN, url + path, form)}
    return {"method": "POST", "url": path, "data": form, "headers": headers}


def requests(
    url: str, contact: str, link: str, stranger: dict[str, str], tracker_key: str
) -> dict[str, Callable[[], Request]]:
    """Return a maker of each request, by its description.

    `contact` is the number of the walker's contact, and `link` the token of his link. `stranger`
    has the headers of another account, to which the tracker belongs.
    """
    filters = "&".join(["pgrst_scalar->>state=neq.x"] * 100)
    names = json.dumps(dict.fromkeys(map(str, range(BODY_LIMIT // 14)), 0))
    zone = json.dumps({"time_zone": "a/" * (BODY_LIMIT // 5), "message": "a" * (BODY_LIMIT // 2)})
    searches = [("pgrst_scalar->>street", f"imatch.{_SLOW_PATTERN}{n}") for n in range(4)]
    return {
        **{
            f"her contact texts {kind}": partial(sms, url, contact, text(kind, LONGEST_SMS))
            for kind in ("letters from a pocket", "thumbs", "a ligature of four words")
        },
        "her contact's write has the most JSON paths": _post(
            f"/rpc/acknowledge_by_link?{filters}", json={"token": link}
        ),
        "a stranger's read has four slow patterns": _post(
            "/rpc/risk_at", params=searches, json={"lon": -1.98, "lat": 51.22}
        ),
        "a stranger's SOS has 150,000 arguments": _post(
            "/rpc/raise_sos", content=names, headers=stranger
        ),
        "a stranger's SOS has 2 MiB of text": _post(
            "/rpc/raise_sos", content=zone, headers=stranger
        ),
        "a stranger's SOS has 2 MiB to repair": _post(
            "/rpc/raise_sos", content=_filled('{"a": [NaN', ",0", "]}"), headers=stranger
        ),
        "a stranger's SOS is a form of 2 MiB": _post(
            "/rpc/raise_sos",
            content=_filled("a=1", "&b=%ff", ""),
            headers=stranger | {"content-type": "application/x-www-form-urlencoded"},
        ),
        "a stranger's tracker sends 2 MiB with an SOS": _post(
            f"/track?id={tracker_key}", content=_filled('[{"alarm": "sos"}', ",{}", "]")
        ),
    }


def _post(url: str, **more: Any) -> Callable[[], Request]:
    return lambda: {"method": "POST", "url": url, **more}


def _filled(start: str, piece: str, end: str) -> str:
    """Return a body of nearly the largest size."""
    return start + piece * ((BODY_LIMIT - 100) // len(piece)) + end
