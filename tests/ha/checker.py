"""Checks the history that clients recorded against the data that the platform stored.

Each rule is a function that yields its violations. The rules are checked after the faults, against
the ledger of the surviving primary:

- `lost`: every acknowledged SOS or ordinary write is in the ledger. A rejected or unanswered
  one may be there or not.
- `positions lost`: so is every acknowledged position.
- `untold`: every acknowledged alert has deliveries, and all of them were made.
- `told twice`: no inbox has the same alert raised twice, and no watcher sees an entry twice or
  out of order.
- `not shown`: every watcher sees all entries of their inbox.
- `invented`: the ledger has no alert that no client requested.
- `two primaries`: after a primary has acknowledged a write, no primary of an older timeline
  accepts a write that began later, and no two servers acknowledge writes on one timeline.
  Overlapping writes prove nothing and are ignored. API writes reveal their timeline in their
  token. Direct writers keep trying every PostgreSQL server with `synchronous_commit = local`,
  which detects an old primary that still writes even if no API client reaches it.
- `wrong answer`: the only errors are the retryable 503 and 429, and an SOS never gets 429.
- `unheard`: every SOS is answered within a minute (the clients' MAX_WAIT_S).
- `stale`: a read with a write's token shows that write and the same client's earlier ones.
- `broken chain`: the hash chains of the alerts' events are intact.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import pairwise

from tests.ha.history import REFUSED, Call, History
from tests.ha.ledger import Ledger

LISTED_PER_RULE = 5  # The most violations that a report lists per rule.


@dataclass(frozen=True)
class Violation:
    """One violation of a rule."""

    rule: str
    what: str

    def __str__(self) -> str:
        return f"{self.rule}: {self.what}"


@dataclass(frozen=True)
class Figures:
    """Statistics of a history, reported alongside its violations."""

    sos: int
    """The number of acknowledged SOS calls."""
    points: int
    """The number of acknowledged positions."""
    points_lost: int
    """The number of acknowledged positions that were not stored."""
    reads: int
    reads_unanswered: int
    """The number of reads that failed even after all retries."""
    reads_tried_again: int
    """The number of read attempts that got no response or a 503."""

    def __str__(self) -> str:
        return (
            f"{self.sos} calls for help acknowledged, {self.points_lost} of {self.points} positions"
            f" lost, {self.reads_unanswered} of {self.reads} reads without an answer"
            f" ({self.reads_tried_again} tried again)"
        )


def violations(history: History, ledger: Ledger) -> list[Violation]:
    """Return the violations of all rules. A correct history has none."""
    return [
        Violation(name, what) for name, rule in _RULES.items() for what in rule(history, ledger)
    ]


def figures(history: History, ledger: Ledger) -> Figures:
    """Compute the statistics of a history, whether or not it has violations."""
    points = {call.key for call in history.acknowledged("points")}
    reads = history.of("read", "browse")
    return Figures(
        sos=len({call.key for call in history.acknowledged("sos")}),
        points=len(points),
        points_lost=len(points - ledger.points),
        reads=len({(call.kind, call.key) for call in reads}),
        reads_unanswered=len(history.unanswered("read", "browse")),
        reads_tried_again=sum(not call.is_acknowledged for call in reads),
    )


def report(found: Iterable[Violation]) -> str:
    """Format each broken rule with its first few violations."""
    by_rule: dict[str, list[str]] = defaultdict(list)
    for violation in found:
        by_rule[violation.rule].append(violation.what)
    lines = []
    for rule, broken in by_rule.items():
        lines.append(f"{rule}: {len(broken)}")
        lines += [f"    {what}" for what in broken[:LISTED_PER_RULE]]
    return "\n".join(lines)


def _lost(history: History, ledger: Ledger) -> Iterator[str]:
    kept = {"sos": ledger.alerts, "journey": ledger.journeys}
    for kind, keys in kept.items():
        for call in history.acknowledged(kind):
            if call.key not in keys:
                yield str(call)


def _positions_lost(history: History, ledger: Ledger) -> Iterator[str]:
    for call in history.acknowledged("points"):
        if call.key not in ledger.points:
            yield str(call)


def _untold(history: History, ledger: Ledger) -> Iterator[str]:
    for call in history.acknowledged("sos"):
        if call.key not in ledger.alerts:
            continue
        if not ledger.deliveries.get(call.key) or call.key in ledger.untold:
            yield f"{call}, {ledger.deliveries.get(call.key, 0)} deliveries"


def _told_twice(history: History, ledger: Ledger) -> Iterator[str]:
    for alert_id, times in ledger.raised.items():
        if times > 1:
            yield f"alert {alert_id} stands {times} times in an inbox as raised"
    for account, entries in _shown(history).items():
        for earlier, later in pairwise(entries):
            if later <= earlier:
                yield f"account {account} was shown {later} after {earlier}"


def _not_shown(history: History, ledger: Ledger) -> Iterator[str]:
    shown = _shown(history)
    for account in {call.key for call in history.of("watch")}:
        if missing := sorted(set(ledger.inboxes.get(account, ())) - set(shown.get(account, ()))):
            yield f"account {account} was not shown {missing}"


def _invented(history: History, ledger: Ledger) -> Iterator[str]:
    for alert_id in sorted(ledger.alerts - {call.key for call in history.of("sos")}):
        yield f"alert {alert_id}"


def _two_primaries(history: History, ledger: Ledger) -> Iterator[str]:
    writes = [
        call
        for call in history.acknowledged("sos", "journey", "direct")
        if call.timeline is not None
    ]
    first: dict[int, Call] = {}
    of_direct: dict[int, Call] = {}
    for call in sorted(writes, key=lambda call: call.ended or 0):
        assert call.timeline is not None
        first.setdefault(call.timeline, call)
        if call.server is not None:
            other = of_direct.setdefault(call.timeline, call)
            if other.server != call.server:
                yield f"{call}; on the same timeline as {other}"
    for call in writes:
        newer = [each for timeline, each in first.items() if timeline > (call.timeline or 0)]
        for other in newer:
            if other.ended is not None and other.ended < call.began:
                yield f"{call}; after {other}"
                break


def _wrong_answer(history: History, _: Ledger) -> Iterator[str]:
    for call in history.of("sos", "points", "journey", "read", "browse"):
        is_asked_again = call.status == 503 or (call.status == 429 and call.kind != "sos")
        if call.outcome == REFUSED and not is_asked_again:
            yield str(call)


def _unheard(history: History, _: Ledger) -> Iterator[str]:
    for call in history.unanswered("sos"):
        yield str(call)


def _stale(history: History, ledger: Ledger) -> Iterator[str]:
    for call in history.acknowledged("read"):
        # A read is not stale for lacking a write that the final database also lacks. The rule
        # `lost` reports such writes.
        if missing := [key for key in call.missing if key in ledger.journeys]:
            yield f"{call}, without {', '.join(missing)}"


def _broken_chain(_: History, ledger: Ledger) -> Iterator[str]:
    if ledger.broken_chains:
        yield f"{ledger.broken_chains} alerts"


def _shown(history: History) -> dict[str, list[int]]:
    """Return, for each watcher's account, the inbox sequence numbers that it received, in order of
    arrival.
    """
    found: dict[str, list[int]] = defaultdict(list)
    for each in sorted(history.shown, key=lambda each: each.at):
        found[each.account].append(each.seq)
    return found


_RULES: dict[str, Callable[[History, Ledger], Iterator[str]]] = {
    "lost": _lost,
    "positions lost": _positions_lost,
    "untold": _untold,
    "told twice": _told_twice,
    "not shown": _not_shown,
    "invented": _invented,
    "two primaries": _two_primaries,
    "wrong answer": _wrong_answer,
    "unheard": _unheard,
    "stale": _stale,
    "broken chain": _broken_chain,
}
