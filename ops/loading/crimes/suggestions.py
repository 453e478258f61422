"""Ask an AI model to suggest categories for crime names that no rule recognises."""

import json
import subprocess
import sys
from collections.abc import Sequence
from typing import Any

import psycopg

from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

MOST_NAMES = 300
"""The maximum number of names in one model call. The most frequent names are sent first."""
_UNKNOWN = """
select lower(btrim(published_category)) as name, sum(crimes)::bigint as crimes
from core.crime_names() where named_category is null group by 1
"""
# Texts over 150 characters are not sent to the model: they describe one case rather than name a
# crime, and may contain personal data.
_TO_ASK = f"""
select u.name from ({_UNKNOWN}) as u
where length(u.name) between 1 and 150
    and (%s or not exists (select from core.crime_name_suggestions where published_name = u.name))
order by u.crimes desc, u.name
"""  # noqa: S608
_WAITING = f"""
select u.name, u.crimes, s.category, s.model as model_labelled_by
from ({_UNKNOWN}) as u
inner join core.crime_name_suggestions as s on s.published_name = u.name
order by u.crimes desc, u.name
"""  # noqa: S608
_STORE = """
insert into core.crime_name_suggestions (published_name, category, model) values (%s, %s, %s)
on conflict (published_name) do update set
    category = excluded.category, model = excluded.model, suggested_at = now(), is_accepted = false
"""


def names_to_ask(connection: psycopg.Connection, *, again: bool) -> list[str]:
    """Return the uncategorised crime names to send to the model, most frequent first.

    Names that already have a suggestion are included only if `again` is true.
    """
    return [name for (name,) in connection.execute(_TO_ASK, [again])]


def waiting(connection: psycopg.Connection) -> list[dict[str, Any]]:
    """Return the stored suggestions for crime names that still have no category."""
    return maintenance.rows(connection, _WAITING, [])


def ask(connection: psycopg.Connection, names: Sequence[str], categories: Sequence[str]) -> bool:
    """Request categories for all `names` in one model call, and store them as suggestions.

    Return True if they came from the fake provider (`ops.ai.stand_in`) instead of a real model.
    """
    with bar("Asking the model"):
        done = subprocess.run(
            [sys.executable, "-P", "-m", "worker.crime_names"],
            input=json.dumps({"names": names, "categories": categories}),
            capture_output=True,
            text=True,
            check=False,
        )
    if done.returncode:
        # A crash prints no reason, but its traceback ends with the exception.
        reason = done.stdout.strip() or done.stderr.strip().rpartition("\n")[2]
        raise OperatorError(f"could not get categories from the language model: {reason}")
    answer = json.loads(done.stdout)
    rows = [(name, category, answer["model"]) for name, category in answer["categories"].items()]
    with connection.transaction(), connection.cursor() as cursor:
        cursor.executemany(_STORE, rows)
    return bool(answer["is_stand_in"])


def accept(connection: psycopg.Connection, names: Sequence[str] | None) -> list[str]:
    """Accept the suggestions for these names, or all if `names` is None. Return the names."""
    offered = [row["name"] for row in waiting(connection) if row["category"] is not None]
    plain = "select lower(btrim(name)) from unnest(%s::text[]) as name"
    chosen = offered if names is None else [name for (name,) in connection.execute(plain, [names])]
    for name in chosen:
        if name not in offered:
            raise OperatorError(
                f"there is no pending suggestion for {name!r}: see `saferoute crime-names list`; "
                "nothing was changed"
            )
    connection.execute("select core.accept_crime_suggestions(%s)", [chosen])
    return chosen
