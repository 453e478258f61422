"""An evening that a test leads step by step, with Ana and her contacts Mum and Bea."""

from tests.evenings.caller import Caller
from tests.evenings.evening import Evening
from tests.evenings.record import ALARMS


class Family:
    def __init__(self, server, **traits) -> None:
        self.server, self.evening = server, Evening(server)
        self.ana = Caller(self.evening, "Ana", **traits)
        self.mum, self.bea = Caller(self.evening, "Mum"), Caller(self.evening, "Bea")
        for contact in (self.mum, self.bea):
            self.ana.invite(contact, has_accepted=True)

    def wait(self, minutes):
        """Let the workers run, and return the messages that arrive meanwhile."""
        record = self.evening.record
        before, until = len(record.messages), self.evening.now + 60 * minutes
        self.evening.send(lambda: None)
        record.until = until
        self.evening.run()
        self.server.now = max(self.server.now, until)
        return record.messages[before:]

    def oversleep(self, minutes=14.5, walker=None):
        """Start a walk that is warned after 10 and 12 minutes, and reported after 14."""
        walker = walker or self.ana
        walker.sets_out(locked=True, minutes=10)
        walker.sleeps_over()
        return self.wait(minutes)

    def sos(self, **how):
        self.ana.presses_sos(**how)
        return self.wait(0.2)

    def text(self, person, words):
        """Send an SMS, and return our answer."""
        answers = []
        person.text(words, answers.append)
        self.wait(0.001)
        return answers[0].text

    def page(self, person, function="alert_by_link", about="Ana", **arguments):
        token = self.evening.record.sent(about, ALARMS, person.name)[0].token
        return self.server.call(f"api.{function}", token=token, **arguments)


def read_by(name, messages, channel="sms"):
    return "\n".join(m.text for m in messages if (m.to, m.channel) == (name, channel))
