"""E-mails to the operator about concerns. `core.find_concern_news` decides what is news."""

import logging
import uuid
from datetime import UTC, datetime
from typing import Any

from common.settings import settings
from worker.app import app
from worker.channels import Message
from worker.channels.clients import channels
from worker.outside.errors import RefusedError, TryAgainError
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_HEADINGS = {"began": "New", "continues": "Still open", "ended": "Ended"}


@app.task(name="mail_concerns")
def mail_concerns() -> None:
    """Tell the operator, in one e-mail, of the concerns that have begun, go on or have ended."""
    address = settings().operator_email
    if address is None or not database.call("claim_concern_look"):
        return
    if news := database.call("find_concern_news"):
        try:
            channels().send(_message(address, news))
        except (TryAgainError, RefusedError) as error:
            _LOG.warning(
                "[operator.mail_failed] Could not e-mail the open problems to the operator (%s). "
                "Check SAFEROUTE_SMTP_URL and SAFEROUTE_OPERATOR_EMAIL. Will retry in five "
                "minutes.",
                error.reason,
            )
            return
    database.call_retrying("finish_concern_look")


def _message(address: str, news: list[dict[str, Any]]) -> Message:
    site = settings().public_url or settings().issuer
    titles: dict[str, list[str]] = {}
    paragraphs = []
    for each in news:
        heading = _HEADINGS[each["news"]]
        titles.setdefault(heading, []).append(each["title"])
        began = datetime.fromisoformat(each["began_at"]).astimezone(UTC)
        facts = f"began {began:%Y-%m-%d %H:%M} UTC"
        if each["news"] == "ended":
            paragraphs.append(f"{heading}: {each['title']} ({facts})")
        else:
            urgency = "act now" if each["is_red"] else "look at it"
            paragraphs.append(f"{heading}, {urgency}: {each['title']} ({facts})\n{each['says']}")
    paragraphs.append(f"See all concerns with `saferoute check`, or at {site}/operate.")
    summary = " ".join(f"{heading}: {', '.join(names)}." for heading, names in titles.items())
    return Message(
        channel="email",
        address=address,
        language="en",
        subject=f"[Safe Route] {summary}",
        text="\n\n".join(paragraphs),
        idempotency_key=str(uuid.uuid4()),
        queued_at=datetime.now(UTC),
    )
