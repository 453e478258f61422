"""Generate the page that shows the life cycles of alerts and watches, from their tables."""

from collections.abc import Iterable, Sequence
from typing import Any

import psycopg

from common.markdown import table

_PAGE = """\
# Life cycles of alerts and watches

`saferoute reference` generates this page from `core.alert_transitions`, `core.owed_kinds` and
`core.watch_transitions`. An event that is not listed for a state changes nothing.
[Architecture](../architecture.md#the-life-cycle-of-an-alert) explains how the tables are applied.

## Alerts

{alert_diagram}
The API shows `duress` as `active` and `duress_acknowledged` as `acknowledged`, with `duress: true`,
and only to contacts. The actor `contacts` is two contacts, or the only one. An empty next state
is the same state.

{alert_table}
### What an alert can owe

{owed_table}
## Watches

{watch_diagram}
The API shows `at_door` as `late` with the reason `at_destination`, and `alarm_due` as
`overdue`.

{watch_table}"""
_ALERTS = """
select array_agg(state order by state), event, actor, nullif(next_state, state), owes, drops
from core.alert_transitions
group by event, actor, 4, owes, drops
order by event, actor, 1
"""
_OWED = (
    "select kind, after::text, after_in_drill::text, description from core.owed_kinds order by 1"
)
_WATCHES = """
select array_agg(state order by state), event, actor, nullif(next_state, state), warning, notice
from core.watch_transitions
group by event, actor, 4, warning, notice
order by event, 1
"""
_ANY_STATE = 5
"""An event that ends an alert or a watch in at least this many states gets no arrow from each."""


def page(connection: psycopg.Connection) -> str:
    """Return the page's Markdown."""
    alerts, owed, watches = (connection.execute(q).fetchall() for q in (_ALERTS, _OWED, _WATCHES))
    rule = ["in state", "event", "actor", "next state"]
    return _PAGE.format(
        alert_diagram=_diagram(alerts, "new"),
        alert_table=_table([*rule, "owes", "no longer owes"], alerts),
        owed_table=_table(["kind", "due after", "in a drill", "then"], owed),
        watch_diagram=_diagram(watches, None),
        watch_table=_table([*rule, "warning to the walker", "message to contacts"], watches),
    )


def _diagram(rules: Sequence[Sequence[Any]], start: str | None) -> str:
    """Return a Mermaid state diagram with one arrow for each pair of states."""
    arrows: dict[tuple[str, str], list[str]] = {}
    general = {(event, to) for states, event, _, to, *_ in rules if len(states) >= _ANY_STATE}
    for states, event, _, next_state, *_ in rules:
        for state in ["any_open_state"] if (event, next_state) in general else states:
            labels = arrows.setdefault(("[*]" if state == start else state, next_state), [])
            if event not in labels:
                labels.append(event)
    lines = (f"    {a} --> {b}: {'<br>'.join(events)}\n" for (a, b), events in arrows.items() if b)
    return f"```mermaid\nstateDiagram-v2\n{''.join(lines)}```\n"


def _table(headings: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    cells = ([", ".join(c) if isinstance(c, list) else c or "" for c in row] for row in rows)
    return table(headings, cells)
