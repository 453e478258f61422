"""`saferoute crime-names`: map publishers' names for crimes to categories.

The matching itself happens in SQL (`core.crime_categories_of`).
"""

import shlex
from typing import Annotated, Any

import psycopg
import typer
from psycopg.rows import dict_row

from ops.database import risk
from ops.loading.crimes import suggestions
from ops.shared import console, maintenance, standbys
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="Names that publishers give crimes, and the categories they stand for.",
    no_args_is_help=True,
)
_UNKNOWN = """
select published_category as name, sum(crimes)::bigint as crimes from core.crime_names()
where named_category is null group by published_category order by crimes desc, name
"""
_ALL = """
select n.published_category as name, n.category, n.crimes, s.model as model_labelled_by
from core.crime_names() as n
left join core.crime_name_suggestions as s
    on s.published_name = lower(btrim(n.published_category)) and s.is_accepted
order by n.crimes desc, name, n.category
"""
_CORRECT = """
select published_category as name, old_category as was, category, crimes
from core.correct_crime_categories(%s)
"""


def map_command(name: str) -> str:
    """Return the shell command that maps this name, with a placeholder for the category."""
    # Add "--" so that a name such as "- other -" is not parsed as an option.
    end_of_options = "-- " if name.startswith("-") else ""
    return f"saferoute crime-names map {end_of_options}{shlex.quote(name)} CATEGORY"


@app.command("list")
def list_names(
    everything: Annotated[
        bool, typer.Option("--all", help="Also list the names that have a category.")
    ] = False,
    as_json: console.AsJson = False,
) -> None:
    """List the crime names that have no category, as they appear in the loaded files.

    Crimes with such a name are loaded as `other`, which has a low weight in the risk of streets.
    """
    with maintenance.connect() as connection:
        rows = _rows(connection, _ALL if everything else _UNKNOWN)
        categories = _categories(connection)
    console.show(rows, as_json)
    if rows and not everything and not as_json:
        command = console.printable(map_command(rows[0]["name"]))
        typer.echo(f"To give a name a category, run: {command}", err=True)
        typer.echo("Or ask a model about all of them: saferoute crime-names suggest", err=True)
        typer.echo(f"Categories: {', '.join(categories)}", err=True)


@app.command("map")
def map_name(
    name: Annotated[str, typer.Argument(help="The name as the publisher writes it.")],
    category: Annotated[str, typer.Argument(help="One of core.crime_categories.")],
    dry_run: console.DryRun = False,
) -> None:
    """Assign a category to a name.

    Crimes that are already loaded are corrected, and the risk of streets is refreshed.
    """
    with maintenance.connect() as connection:
        known = _categories(connection)
        chosen = category.strip().lower()
        if chosen not in known:
            raise OperatorError(
                f"there is no category {category!r}: choose one of {', '.join(known)}"
            )
        with connection.transaction(force_rollback=dry_run):
            connection.execute("select core.map_crime_name(%s, %s)", [name, chosen])
            corrected = _rows(connection, _CORRECT, name)
        typer.echo(f"Crimes named {name!r} now have the category {chosen}.")
        _finish(connection, corrected, dry_run)


@app.command()
def suggest(
    again: Annotated[
        bool, typer.Option("--again", help="Also ask about names that have a suggestion.")
    ] = False,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="List the names that would be sent; send nothing.")
    ] = False,
    as_json: console.AsJson = False,
) -> None:
    """Ask the configured model for the categories of unknown names.

    This makes one model call, which counts against the budget. Only the names are sent. The
    suggestions are model-labelled, and change nothing until you accept them.
    """
    with maintenance.connect() as connection:
        unasked = suggestions.names_to_ask(connection, again=again)
        names = unasked[: suggestions.MOST_NAMES]
        if dry_run:
            console.show([{"name": name} for name in names], as_json)
            return
        if names and suggestions.ask(connection, names, _categories(connection)):
            typer.echo(
                "These suggestions come from the test stand-in, not from a real model.", err=True
            )
        rows = suggestions.waiting(connection)
    console.show(rows, as_json)
    if left := len(unasked) - len(names):
        typer.echo(
            f"{left:,} rarer names were not sent to the model: run this again for them.", err=True
        )
    if any(row["category"] for row in rows) and not as_json:
        typer.echo(
            "These categories are model-labelled and are not used yet. Check them, correct wrong "
            "ones with `saferoute crime-names map`, then run `saferoute crime-names accept --all`.",
            err=True,
        )


@app.command()
def accept(
    names: Annotated[list[str] | None, typer.Argument(help="Names that `suggest` listed.")] = None,
    everything: Annotated[bool, typer.Option("--all", help="Accept every suggestion.")] = False,
    dry_run: console.DryRun = False,
) -> None:
    """Accept the model's suggestions, correct the loaded crimes, and refresh the risk."""
    if bool(names) == everything:
        raise OperatorError("give either the names to accept or --all")
    with maintenance.connect() as connection:
        with connection.transaction(force_rollback=dry_run):
            accepted = suggestions.accept(connection, names or None)
            corrected = _rows(connection, _CORRECT, None) if accepted else []
        typer.echo(f"{len(accepted):,} model-labelled names accepted")
        _finish(connection, corrected, dry_run)


@app.command()
def apply(dry_run: console.DryRun = False) -> None:
    """Correct loaded crimes after the mapping of names was changed in SQL or by a new release."""
    with maintenance.connect() as connection:
        with connection.transaction(force_rollback=dry_run):
            corrected = _rows(connection, _CORRECT, None)
        _finish(connection, corrected, dry_run)


def _finish(connection: psycopg.Connection, corrected: list[dict[str, Any]], dry_run: bool) -> None:
    if corrected:
        console.show(corrected, as_json=False)
    crimes = sum(row["crimes"] for row in corrected)
    note = " (dry run: nothing was changed)" if dry_run else ""
    typer.echo(f"{crimes:,} loaded crimes corrected{note}")
    if crimes and not dry_run:
        # The new category may have a stricter rule, so leave no trace of the exact positions.
        connection.execute("select core.publish_crimes(p_is_anew => true)")
        risk.refresh(connection)
        standbys.await_crimes(connection)


def _categories(connection: psycopg.Connection) -> list[str]:
    query = "select category from core.crime_categories order by severity desc, category"
    return [category for (category,) in connection.execute(query)]


def _rows(connection: psycopg.Connection, query: str, *values: str | None) -> list[dict[str, Any]]:
    with connection.cursor(row_factory=dict_row) as cursor:
        return cursor.execute(query, values).fetchall()
