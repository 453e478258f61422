"""Plays a story, and tells a failed one in words."""

from functools import partial
from itertools import permutations

from tests.evenings.caller import Caller
from tests.evenings.evening import Evening
from tests.evenings.judge import Verdict, judge
from tests.evenings.record import ALARMS, ENDS, Message, Record
from tests.evenings.server import Server
from tests.evenings.stories import Step, clock, shrink

_EARLIER_WALK_S = 4000
"""How long before the evening an earlier walk begins."""


def play(server: Server, steps: list[Step]) -> tuple[Verdict, Record]:
    evening = Evening(server)
    if any(step.does == "walked_before" for step in steps):
        server.now = -_EARLIER_WALK_S
    people = {s.who: Caller(evening, s.who, **s.how) for s in steps if s.does == "joins"}
    walkers = [
        n
        for n in people
        if any(s.who == n and s.does in ("sets_out", "presses_sos") for s in steps)
    ]
    for one, other in permutations(people.values(), 2):
        if one.name in walkers:
            withdraws = any((s.who, s.does) == (other.name, "withdraws") for s in steps)
            needs_link = withdraws or other.traits.keys() & {"undecided", "connected"}
            one.invite(other, has_accepted=not needs_link)
    for person in people.values():
        if not person.traits.get("undecided"):
            person.accepts()
    actors = {**people, "Server": evening, "Provider": evening.provider}
    for step in steps:
        is_needless = (
            step.does == "accepts"
            and step.who in people
            and not people[step.who].traits.get("undecided")
        )
        if step.does != "joins" and step.who in actors and not is_needless:
            at = server.now if step.does == "walked_before" else step.at
            evening.plan(at, partial(getattr(actors[step.who], step.does), **step.how))
            evening.last_until(
                step.at + step.how.get("late", 0) + step.how.get("again_after", 0) + 120
            )
    evening.run()
    for name in walkers:
        _read_pages(people[name])
    verdict = judge(evening.record, walkers)
    if server.warnings:
        verdict.faults["the server logged a warning"] = server.warnings[0]
    return verdict, evening.record


def _read_pages(walker: Caller) -> None:
    """Record what her contacts' links show, and the warnings that her app was sent."""
    record, server, name = walker.record, walker.server, walker.name
    if not record.of(name, "pressed"):
        return
    # Contacts whom an intruder has removed lose their links when the alert ends.
    are_removed = record.of(name, "searched") and record.sent(name, ENDS)
    for message in () if are_removed else record.sent(name, ALARMS):
        is_contact = message.to in record.contacts(name, server.now, server.now)
        if is_contact and message.token and message.alert not in record.pages:
            record.pages[message.alert] = server.call("api.alert_by_link", token=message.token)
    for entry in walker.rpc("alerts_since")["alerts"]:
        if entry["type"] == "watch":
            record.messages.append(
                Message(server.seconds(entry["at"]), name, name, entry["event"], "app")
            )


def shortest_story(server: Server, steps: list[Step], fault: str) -> str:
    """Shrink a story that has this fault. What people were sent is added as comments."""
    steps = shrink(steps, lambda fewer: fault in play(server, fewer)[0].faults)
    verdict, record = play(server, steps)
    lines = [(step.at, str(step)) for step in steps] + [
        (m.at, f"#   {clock(m.at)} {m.channel} to {m.to}: {m.template} ({m.about})")
        for m in record.messages
        if m.template != "contact_invitation"
    ]
    texts = [f for f in record.facts if f.kind == "texted"]
    lines += [(f.at - 0.01, f"#   {clock(f.at)} {f.about} writes: {f.text}") for f in texts]
    lines.sort(key=lambda line: line[0])
    return "\n".join([f"# {fault}: {verdict.faults.get(fault)}", *(text for _, text in lines)])
