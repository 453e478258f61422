"""Finds workers and standbys that make no progress, although their processes may be running."""

import psycopg
import typer

from ops.deployment.checklist.context import connect
from ops.deployment.checklist.operation import clock_steps

_STALLS = """
select unnest(says) from ops.concerns()
where (concern = 'workers' and state <> 'green') or (concern = 'self_test' and state = 'red')
union all
select name || ': ' || unnest(problems) from ops.replication_health
where state = 'red' or link = 'absent'
"""


def show() -> bool:
    """Print each stall that the primary sees. Return whether there is one, or it cannot tell.

    A recent step of the clock is printed too, but is no stall.
    """
    try:
        for sentence in clock_steps():
            typer.echo(sentence)
        with connect() as connection:
            found = [sentence for (sentence,) in connection.execute(_STALLS)]
    except psycopg.Error as error:
        reason = str(error).partition("\n")[0]
        found = [f"Workers and standbys cannot be checked ({reason}). Run `saferoute check`."]
    for sentence in found:
        typer.echo(sentence)
    return bool(found)
