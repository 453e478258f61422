"""The provider of SMS and calls, and the phones to which it sends."""

import math
from functools import partial

from common.providers import twilio_codes

_REPORT_S = 20
"""The provider reports a lost message after this time."""
_UNREACHABLE, _NO_SUCH_NUMBER, _UNKNOWN_ERROR, _TOO_FAST = 30003, 30005, 30008, 30022
_LIMITS = """insert into ops.senders (channel, provider, per_second)
values ('sms', 'twilio', 1), ('voice', 'twilio', 1) returning 1"""
_CANCEL = "select core.end_alerts(%s, null, null, 'cancelled')"
_STRANGERS = "+1202555"


class Provider:
    def __init__(self, evening, deliver) -> None:
        self._evening, self._record, self._deliver = evening, evening.record, deliver
        self._until_loss, self._loss, self._down_until = -1, _TOO_FAST, -math.inf
        self._off_until: dict[str, float] = {}
        self._asleep: set[str] = set()
        self._free_at: dict[str, float] = {}
        """When the queue of each channel that has a rate will be empty."""

    @property
    def is_up(self) -> bool:
        return self._evening.now >= self._down_until

    def loses(self, nth=0, for_good=False):
        self._until_loss, self._loss = nth, _UNKNOWN_ERROR if for_good else _TOO_FAST

    def is_down(self, seconds=100):
        self._down_until = self._evening.now + seconds
        self._delay(seconds + 15 + seconds / 10)

    def is_slow(self):
        """Send one part and one call a second, and queue the rest. The operator says so."""
        if not self._free_at:
            self._free_at = {"sms": 0, "voice": 0}
            self._evening.server.run(_LIMITS)

    def is_crowded(self, walkers=8):
        """Let strangers press SOS. Their contacts never answer, and they cancel after a while."""
        self.is_slow()
        evening, run = self._evening, self._evening.server.run
        for n in range(walkers):
            user, prefix = evening.new_id(), f"{_STRANGERS}01{n}"
            evening.send(partial(run, "select evening.stranger_calls(%s, %s)", user, prefix))
            evening.send(partial(run, _CANCEL, user), late=300)

    def switch_off(self, who, seconds):
        """Make a phone unreachable. If `seconds` is infinite, its number does not exist."""
        self._off_until[who] = self._evening.now + seconds
        self._delay(seconds + _REPORT_S + 60 + seconds / 4, who)

    def ignore_calls(self, who):
        self._asleep.add(who)

    def take(self, claim):
        """Take a message from a worker."""
        evening, channel = self._evening, claim["channel"]
        if not self.is_up:
            self._note_loss(claim)
            return
        leaves_at = max(evening.now, self._free_at.get(channel, -math.inf))
        if channel in self._free_at:
            parts = 2 if channel == "sms" and "delivery_id" in claim else 1
            self._free_at[channel] = leaves_at + parts
            self._record.queue.append((leaves_at, channel, claim["template"]))
            self._record.add_delay(leaves_at, leaves_at + parts + 2)
        if claim["address"].startswith(_STRANGERS):
            return
        if leaves_at > evening.now + 1:
            evening.plan(leaves_at, partial(self._send, claim))
        else:
            self._send(claim)

    def _send(self, claim):
        evening, is_call = self._evening, claim["channel"] == "voice"
        to = evening.owners[claim["address"]]
        off_until = self._off_until.get(to, -math.inf)
        if "delivery_id" not in claim:
            self._deliver(claim)
        elif off_until == math.inf:
            self._lose(claim, _NO_SUCH_NUMBER)
        elif off_until > evening.now or (is_call and to in self._asleep):
            self._lose(claim, None if is_call else _UNREACHABLE)
        else:
            self._until_loss -= 1
            if self._until_loss == -1:
                self._delay(_REPORT_S + (45 if self._loss == _UNKNOWN_ERROR else 15))
                self._lose(claim, self._loss)
            else:
                self._deliver(claim)

    def _delay(self, seconds, who=None):
        now = self._evening.now
        self._record.add_delay(now, now + seconds, who)
        self._evening.last_until(now + 100 + (seconds if seconds < math.inf else 0))

    def _note_loss(self, claim):
        if "delivery_id" in claim and (to := self._evening.owners.get(claim["address"])):
            self._evening.note("lost", claim["parameters"]["from_name"], who=to)

    def _lose(self, claim, code):
        self._note_loss(claim)
        report = partial(
            self._evening.server.call, "tasks.note_provider_status",
            p_provider="twilio", p_provider_id=claim["claim_id"], p_status="failed",
            p_error=code and f"twilio: error {code}",
            p_retry_after_s=10 if code in twilio_codes.PASSING_REPORTS else None,
        )  # fmt: skip
        self._evening.send(report, _REPORT_S)
