"""A person with an account, and what she does as somebody's contact."""

import hashlib
import math
from dataclasses import replace
from functools import partial

from common.providers import replies
from tests.evenings import bare_app, words
from tests.evenings.evening import Evening, token_in
from tests.evenings.record import ALARMS, ALL_CLEARS, ARRIVALS, GRACE_S, Message
from tests.evenings.stories import NAMES, clock
from tests.life_cycle.walker import CANCEL_CODE, DURESS_CODE

_SIGN_UP = """insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values (%s, %s, now(), '$argon2id$', 'en') returning 1"""
_OLD_CONTACT = """insert into core.contacts
(contact_id, user_id, name, from_name, channel, address, language, priority, state)
values (%s, %s, %s, %s, %s, %s, 'en', 1, 'accepted') returning 1"""
_OLDEST_S = 1200
"""People answer messages up to this age."""


class Contact:
    def __init__(self, evening: Evening, name: str, **traits) -> None:
        self.evening, self.server, self.record = evening, evening.server, evening.record
        self.name, self.traits, self.user_id = name, traits, evening.new_id()
        self.phone = f"+44207946010{NAMES.index(name)}"
        self.address = f"{name.lower()}@mail.example" if traits.get("email") else self.phone
        self.code = CANCEL_CODE if traits.get("code") else None
        self.has_bare_app = bool(traits.get("bare_app"))
        self.grace_s = bare_app.DEFAULT_GRACE_S if self.has_bare_app else GRACE_S
        if self.has_bare_app:
            evening.note("has_bare_app", name, grace_s=self.grace_s)
        self.invitations, self._trackers, self._is_asleep = {}, {}, False
        evening.owners |= {self.phone: name, self.address: name}
        self.server.run(_SIGN_UP, self.user_id, self.phone)
        if seconds := traits.get("countdown"):
            self.rpc("set_alert_settings", countdown_s=seconds)
        if traits.get("undecided"):
            evening.note("undecided", name)
        if self.code:
            self.rpc("set_alert_settings", cancel_code=CANCEL_CODE, duress_code=DURESS_CODE)
            evening.note("has_code", name)

    def rpc(self, function, device="phone", /, **arguments):
        if self.has_bare_app:
            return bare_app.call(self.server, function, (self.user_id, device), arguments)
        return self.server.call(f"api.{function}", (self.user_id, device), **arguments)

    def tracker(self, name):
        """Return the digest of a tracker's key, as the API passes it on."""
        if name not in self._trackers:
            key = self.rpc("add_tracker", tracker_id=self.evening.new_id(), name=name)["key"]
            self._trackers[name] = hashlib.sha256(key.encode()).digest()
        return self._trackers[name]

    def count_of(self, answer):
        """Return the argument with which an app says what it has shown. An old app has none."""
        return (
            {} if self.traits.get("old_app") or self.has_bare_app else {"news": answer.get("news")}
        )

    def invite(self, other, has_accepted):
        """Invite a contact. One who has accepted long ago is only stored, which is faster."""
        channel = "email" if "@" in other.address else "sms"
        if has_accepted:
            ids = self.evening.new_id(), self.user_id
            self.server.run(_OLD_CONTACT, *ids, other.name, self.name, channel, other.address)
            self.evening.note("accepted", self.name, who=other.name)
            return
        given = {"name": other.name, "channel": channel, "address": other.address}
        self.rpc("add_contact", contact_id=self.evening.new_id(), from_name=self.name, **given)
        [other.invitations[self.name]] = self.server.run(
            "select tests.sent_token(%s)", other.address
        )

    def text(self, choices, then=lambda _: None, **network):
        """Send an SMS, and pass our answer to `then`. After an outage, the workers poll for it."""
        evening, made = self.evening, self.evening.now
        text = choices if isinstance(choices, str) else evening.choose(choices)
        given = {"p_from": self.phone, "p_text": text, "p_reply_id": evening.new_id()}
        due, answers = made + network.get("late", 0), []

        def arrive():
            polled = self.server.time(due) if evening.now > due + 5 and not answers else None
            answers.append(
                self.server.call("tasks.note_reply", p_provider="twilio", p_at=polled, **given)
            )
            if len(answers) == 1:
                evening.note("texted", self.name, text=text)
                then(self._hear(answers[0], "sms"))

        evening.send(arrive, **network)

    def texts(self, text):
        self.text(text)

    def press(self, call, digit):
        """Press a key in a call, and return what the call then says."""
        answer = self.server.call("tasks.note_keypress", p_delivery_id=call.key, p_digits=digit)
        return self._hear(answer, "voice")

    def _hear(self, answer, channel):
        heard = Message(self.evening.now, self.name, self.name, f"reply_{answer.get('result')}")
        if answer:
            names = replies.template_of(answer), channel, answer.get("language") or "en"
            [template] = self.server.run("select core.message_template(%s, %s, %s)", *names)
            heard.text = replies.filled(template["body"], answer)
            heard.token = token_in(heard.text)
            if channel == "sms":
                self.record.messages.append(heard)
        return heard

    def thread(self):
        """Return the SMS on her phone, without invitations and notices about her account."""
        own = [m for m in self.record.messages if (m.to, m.channel) == (self.name, "sms")]
        return [m for m in own if not m.template.startswith(("new_", "contact_invitation"))]

    def is_asked(self, question):
        return any(question in m.text for m in self.thread()[-1:])

    def read(self, about, templates, is_call=False, is_old=False) -> Message | None:
        """Return the message that she answers. A call can be answered for a minute."""
        if self._is_asleep and about != self.name:
            return None
        since = self.evening.now - (60 if is_call else _OLDEST_S)
        sent = self.record.sent(about, templates, self.name, since)
        found = [
            m
            for m in sent
            if (m.channel == "voice") == is_call and (is_call or m.token or m.template in ARRIVALS)
        ]
        return found[0 if is_old else -1] if found else None

    def switches_off(self, seconds=math.inf):
        """Become unreachable for alerts. Without an end, her number is dead."""
        if self.address == self.phone:
            self.evening.provider.switch_off(self.name, seconds)

    def falls_asleep(self):
        """Answer no call and no alarm for the rest of a long night."""
        self._is_asleep = True
        self.evening.provider.ignore_calls(self.name)
        self.evening.last_until(self.evening.now + 3000)

    def accepts(self):
        for about in self.invitations:
            self.evening.send(partial(self._consent, about, "accept_contact", "accepted"))

    def withdraws(self, about="Ana", by="page"):
        if self.name not in self.record.contacts(about, self.evening.now, self.evening.now):
            return
        if by == "sms":
            self.text("STOP", lambda _: self.evening.note("withdrew", about, who=self.name))
        else:
            self.evening.send(partial(self._consent, about, "withdraw_contact", "withdrew"))

    def _consent(self, about, function, kind):
        self.server.call(f"api.{function}", token=self.invitations[about])
        if self.traits.get("connected") and kind == "accepted":
            self.rpc("connect_contact", token=self.invitations[about])
        self.evening.note(kind, about, who=self.name)

    def helps(self, about="Ana", by="page", old_message=False, **network):
        message = self.read(about, ALARMS | {"reminder"}, by == "key", old_message)
        if not message:
            return

        def answered(_, knew=None):
            self.evening.note("helped", about, who=self.name, knew=knew)

        if by == "key":
            self.evening.send(lambda: answered(self.press(message, "1"), message.at), **network)
        elif by == "sms" and message.channel == "sms":
            yes = words.YES[:3] if self.is_asked("if you will help") else ()
            self._answer(about, 3 * message.offers("OK") + words.HELPING + yes, answered, network)
        else:
            function = "acknowledge_alert" if by == "app" else "acknowledge_by_link"
            self._tap(message, function, "helped", network)

    def closes(self, about="Ana", by="page", old_message=False, **network):
        message = self.read(about, ALARMS | {"reminder"}, is_old=old_message)

        def answered(heard):
            alert = self.record.sent(about, ALARMS)[-1].alert
            # During her own silent alert she gets no answer, and looks at the page instead.
            page = {} if heard.text else self.server.call("api.alert_by_link", token=message.token)
            alert = page.get("alert_id", alert)  # Her link may be that of an earlier alarm.
            if "alarm is closed" in heard.text or page.get("ended_at"):
                self.evening.note("closed", about, who=self.name, alert=alert, is_over=True, by=by)
            elif f"{about} is safe, close it here" in heard.text:
                page = self.server.call("api.alert_by_link", token=heard.token)
                heard = replace(heard, about=about, alert=page.get("alert_id"))
                self._tap(heard, "resolve_by_link", "closed", {})
            else:
                self.evening.note("was_ignored", about, who=self.name, alert=alert)

        if message and by == "sms" and message.channel == "sms":
            is_asked = self.is_asked(f"Is {about} safe?") and self.record.is_punctual
            choices = words.YES + message.offers("SAFE") if is_asked else words.SAFE
            self._answer(about, choices, answered, network)
        elif message:
            function = "resolve_alert" if by == "app" else "resolve_by_link"
            self._tap(message, function, "closed", network)

    def declines(self, about="Ana", says_no=False, **network):
        message = self.read(about, ALARMS | {"reminder"})
        if message and message.channel == "sms":
            self._answer(
                about,
                ("No", "no, sorry") if says_no else words.CANNOT,
                lambda _: self.evening.note("declined", about, who=self.name),
                network,
            )

    def doubts(self, about="Ana", **network):
        """Answer an alarm without offering help or knowing anything."""
        message = self.read(about, ALARMS | {"reminder"})
        if message and message.channel == "sms":
            self.text(words.DOUBTFUL, **network)

    def remarks(self, about="Ana", **network):
        """Write something about the alarm that is in none of our lists."""
        message = self.read(about, ALARMS | {"reminder"})
        if message and message.channel == "sms":
            self._answer(
                about,
                tuple(f"{each} ({clock(self.evening.now)})" for each in words.FREE),
                lambda _: self.evening.note("remarked", about, who=self.name),
                network,
            )

    def objects(self, about="Ana", by="sms", **network):
        """Say that she is not safe, about an alarm that is open or that a contact has closed."""
        message, evening = self.read(about, ALARMS | {"reminder"}), self.evening
        if not message or self.record.of(self.name, "set_out", "pressed"):
            return  # Her words could be a cry of her own.
        said = evening.choose(words.FREE) if by == "sms" and message.channel == "sms" else None

        def answered(_):
            page = self.server.call("api.alert_by_link", token=message.token)
            if page.get("alert_id") and not page["ended_at"]:
                evening.note_if_reopened(about, page["alert_id"])
                evening.note("objected", about, who=self.name, alert=page["alert_id"], words=said)

        def by_page():
            answered(self.server.call("api.resume_by_link", token=message.token))

        if said:
            self.text(f"NOT SAFE {about}. {said}", answered, **network)
        else:
            evening.send(by_page, **network)

    def thanks(self):
        """Answer the news that somebody else is helping."""
        if self.is_asked("Someone is now helping"):
            self.text(("ok thanks", "👍"))

    def is_forged(self, about="Ana"):
        """Let a stranger write from her number, after an SOS or if the walker has a code."""
        if self.record.of(about, "pressed", "has_code"):
            self.text(words.SAFE)

    def _answer(self, about, choices, then, network):
        """Send an answer, and repeat it with the walker's name if we ask for that."""
        text = self.evening.choose(choices)

        def promised(heard):
            then(heard)
            if not any(f.at == self.evening.now for f in self.record.of(about, "helped")):
                self.evening.note("helped", about, who=self.name)

        def answered(heard):
            if "and the name" in heard.text:
                self.text(f"{text} {about}", then, late=15)
            elif heard.offers("ON MY WAY"):
                self.text(f"On my way {about}", promised)
            else:
                then(heard)

        self.text(text, answered, **network)

    def chats(self, about="Ana", shaken=False, **network):
        """Answer good news, without meaning to raise or to answer any alarm."""
        message = self.read(about, ALL_CLEARS if shaken else ALL_CLEARS | ARRIVALS)
        if message and message.channel == "sms":

            def answered(answer):
                self.evening.note("chatted", about, who=self.name)
                if answer.template in ("reply_checked_in", "reply_alarm_raised"):
                    self.evening.note("checked_in", self.name)

            self.text("Omg you scared me" if shaken else "Ok thanks", answered, **network)

    def _tap(self, message, function, kind, network):
        count, knew = {}, None
        if not self.traits.get("old_app"):
            if not self.evening.is_online:
                return
            count = self.count_of(self.server.call("api.alert_by_link", token=message.token))
            knew = self.evening.note("looked", message.about, who=self.name, alert=message.alert).at

        def arrive():
            if function.endswith("_by_link"):
                page = self.server.call(f"api.{function}", token=message.token, **count)
            else:
                page = self.rpc(function, alert_id=message.alert.rstrip("+"), **count)
            self.evening.note(
                kind, message.about, who=self.name, alert=message.alert, knew=knew,
                is_over=bool(page.get("ended_at")),
            )  # fmt: skip

        self.evening.send(arrive, **network)
