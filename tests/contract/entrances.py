"""Every way to call for help over HTTP, and the odd text that phones and gateways send with it."""

import base64
import hmac
import json
import random
import uuid
from dataclasses import dataclass
from urllib.parse import quote_from_bytes

import httpx
import psycopg

from common.providers import telegram
from tests.contract.sent_alert import PUBLIC, Alert
from tests.fixtures import telegram as bot
from tests.fixtures import twilio, vonage
from tests.support.serving import bearer

JSON = {"content-type": "application/json"}


@dataclass(frozen=True)
class Oddity:
    """Something that a strict parser refuses."""

    text: str = ""
    """Characters that stand beside the words."""
    number: str = "1"
    """The JSON of a number that stands beside them."""
    encoding: str = "utf-8"
    is_escaped: bool = False

    def beside(self, words):
        """Put the characters before, between or after the words, always in the same place."""
        places = [0, words.index(" "), len(words)]
        at = random.Random(f"{self}{words}").choice(places)
        return words[:at] + self.text + words[at:]

    def json(self, fields):
        text = json.dumps(fields, ensure_ascii=self.is_escaped).replace('"NUMBER"', self.number)
        return text.encode(self.encoding, "surrogatepass")

    def bytes(self, text):
        """Encode a field of a form, which has one byte for an ASCII character."""
        return text.encode(self.encoding.replace("-16", "-8").removesuffix("-sig"), "surrogatepass")

    def form(self, fields):
        pairs = (f"{name}={quote_from_bytes(self.bytes(text))}" for name, text in fields.items())
        return "&".join(pairs)


ODDITIES = {
    "an escaped NUL": Oddity("\0", is_escaped=True),
    "half an emoji, escaped": Oddity("\ud83d", is_escaped=True),
    "the other half, as bytes": Oddity("\ude2d"),
    "NaN": Oddity(number="NaN"),
    "infinity": Oddity(number="-Infinity"),
    "a number beyond a double": Oddity(number="1e999"),
    "Windows-1252": Oddity(" café’s ", encoding="cp1252"),
    "UTF-16": Oddity(" café ", encoding="utf-16"),
    "a byte order mark": Oddity(encoding="utf-8-sig"),
}


class Walker:
    """A walker with a phone number. Each `by_` method calls for help, and returns the response."""

    def __init__(self, client: httpx.Client, database: psycopg.Connection):
        self.client, self.database = client, database
        self.user_id = str(uuid.uuid4())
        self.number = f"+4420{uuid.uuid4().int % 10**8:08}"
        self.headers = bearer(sub=self.user_id)
        database.execute(
            "insert into core.users (user_id, phone, phone_verified_at, password_hash, language)"
            " values (%s, %s, now(), '$argon2id$', 'en')",
            [self.user_id, self.number],
        )

    def call(self, function, **arguments):
        answer = self.client.post(f"/rpc/{function}", json=arguments, headers=self.headers)
        return answer.raise_for_status().json()

    def watched_walk(self):
        walk = str(uuid.uuid4())
        self.call("start_journey", journey_id=walk, from_lon=-0.12, from_lat=51.5)
        self.call("watch_journey", journey_id=walk)
        return walk

    def check_in_token(self):
        [link] = self.database.execute(
            "select core.make_check_in_link(w, now() + interval '1 hour')"
            " from core.watches as w where journey_id = %s",
            [self.watched_walk()],
        ).fetchone()
        return link.partition("#")[2]

    def is_helped(self):
        """Return whether she has an alert that nobody has taken on."""
        query = "select from core.alerts where user_id = %s and state = 'active'"
        return self.database.execute(query, [self.user_id]).rowcount == 1

    def by_raise_sos(self, path, odd):
        body = {"message": odd.beside("Help me"), "accuracy_m": "NUMBER"}
        return self.client.post(path, content=odd.json(body), headers=self.headers | JSON)

    def by_raise_drill(self, path, odd):
        self._helped_by_contact().client.post("/rpc/end_all_alerts", headers=self.headers)
        return self.by_raise_sos(path, odd)

    def by_check_in_by_link(self, path, odd):
        body = {"token": self.check_in_token(), "answer": "Help", "accuracy_m": "NUMBER"}
        return self.client.post(path, content=odd.json(body | {"code": odd.text}), headers=JSON)

    def by_resume_by_link(self, path, odd):
        body = {"token": self._helped_by_contact().link.partition("#")[2]}
        return self.client.post(path, content=odd.json(body), headers=JSON)

    def by_tracker(self, path, odd):
        key = self.call("add_tracker", tracker_id=str(uuid.uuid4()), name="Phone")["key"]
        place = {"coords": {"longitude": -0.12, "latitude": 51.5, "heading": "NUMBER"}}
        body = {"location": place | {"extras": {"alarm": "sos", "name": odd.beside("Ana Gray")}}}
        return self.client.post(path, content=odd.json(body | {"device_id": key}))

    def by_twilio(self, path, odd):
        form = {"Body": odd.beside("Help me"), "From": self.number, "MessageSid": uuid.uuid4().hex}
        signed = odd.bytes(PUBLIC + path + "".join(name + text for name, text in form.items()))
        signature = base64.b64encode(hmac.digest(twilio.TOKEN.encode(), signed, "sha1"))
        headers = {"x-twilio-signature": signature.decode()}
        return self.client.post(path, content=odd.form(form), headers=headers)

    def by_gateway_json(self, path, odd):
        body = odd.json(self._sms(odd) | {"price": "NUMBER"})
        return self.client.post(f"{path}?{self._gateway()}", content=body)

    def by_gateway_query(self, path, odd):
        return self.client.get(f"{path}?{self._gateway()}&{odd.form(self._sms(odd))}")

    def by_telegram(self, path, odd):
        """Only contacts write there, so her helper says that she is not safe."""
        self._helped_by_contact(chat := random.getrandbits(40))
        message = {"chat": {"id": chat}, "text": odd.beside("I cant find her"), "date": "NUMBER"}
        secret = {"x-telegram-bot-api-secret-token": telegram.webhook_secret(bot.TOKEN)}
        return self.client.post(path, content=odd.json({"message": message}), headers=secret)

    def _sms(self, odd):
        text = odd.beside("Help me")
        return {"msisdn": self.number[1:], "messageId": uuid.uuid4().hex, "text": text}

    def _gateway(self):
        return f"gateway=vonage&secret={vonage.CALLBACK_SECRET}"

    def _helped_by_contact(self, chat=None):
        """Become the walker of an alert that her contact has acknowledged."""
        alert = Alert(self.client, self.database, "en", chat=chat)
        self.user_id, self.headers = alert.user_id, alert.walker
        self.call("acknowledge_by_link", token=alert.link.partition("#")[2])
        assert not self.is_helped()
        return alert
