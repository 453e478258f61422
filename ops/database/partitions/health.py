"""`saferoute partitions health`: the state of each partitioned table, with advice."""

from datetime import datetime
from typing import Annotated, Any

import typer
from psycopg.rows import dict_row

from ops.shared import console, maintenance

_QUERY = """
select * from ops.partition_health
where parent = coalesce(%s::regclass, parent) order by parent::text
"""
_EXIT_RED = 1


def health(
    name: Annotated[str | None, typer.Argument(help="One partition set. Default: all.")] = None,
    as_json: console.AsJson = False,
) -> None:
    """Show the health of each partitioned table (partition set).

    It lists each problem and the command that fixes it. A table's state is red if a time partition
    for its rows is missing or will be missing within days, or if maintenance has failed or not run
    for two days. For monitoring, the exit code is 0 if no table is red, 1 if a table is red, and 2
    if the check itself failed. The view ops.partition_health documents each column.
    """
    with maintenance.connect() as connection, connection.cursor(row_factory=dict_row) as cursor:
        parent = maintenance.find_set(connection, name).parent if name else None
        sets = [
            {**row, "parent": row["parent"].rpartition(".")[2]}
            for row in cursor.execute(_QUERY, [parent])
        ]
    if as_json:
        console.show(sets, as_json)
    else:
        _show(sets)
    if any(row["state"] == "red" for row in sets):
        raise typer.Exit(_EXIT_RED)


def summary() -> str:
    """Return one line with the health state of every partitioned table."""
    with maintenance.connect() as connection:
        rows = connection.execute("select parent, state from ops.partition_health order by 1")
        states = [f"{parent.rpartition('.')[2]} {state}" for parent, state in rows]
    return f"Partitions: {', '.join(states)} (saferoute partitions health)"


def _show(sets: list[dict[str, Any]]) -> None:
    """Print the health figures, with a column for each partitioned table, and then the problems."""
    facts = [key for key in sets[0] if key not in ("parent", "problems", "findings")]
    console.show(
        [
            {"": key.replace("_", " "), **{row["parent"]: _brief(row[key]) for row in sets}}
            for key in facts
        ],
        as_json=False,
    )
    for row in sets:
        for sentence in row["problems"]:
            typer.echo(f"{row['parent']}: {sentence}")


def _brief(value: Any) -> Any:
    """Shorten a list of timestamps to their count and the first date. Leave other values as is."""
    if isinstance(value, list) and value and isinstance(value[0], datetime):
        return f"{len(value)}, the first {value[0]:%Y-%m-%d}"
    return value
