"""`saferoute partitions split | merge | regions`: choose which areas get their own partitions.

A region is a geohash prefix. In each time partition, the rows of a region are stored in their own
leaf partition, and the rows outside all regions go to a default partition.
"""

from functools import partial
from typing import Annotated

import psycopg
import typer
from psycopg.rows import dict_row

from ops.database.partitions import repartition
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

app = typer.Typer(
    help="Manage regions. A region is a geohash prefix whose rows have leaves of their own.",
    no_args_is_help=True,
)

_ADD_REGIONS = "select core.add_default_leaf_regions(parent) from core.partition_sets"
_HAS_ROWS = """
select exists (select from core.crime_data where cell >= %(from)s and cell < %(to)s)
    or exists (select from core.journey_points where cell >= %(from)s and cell < %(to)s)
"""
_LEAVES = """
select p.period::text, l.leaf::text
from core.partition_sets as s, core.periods(s.parent) as p, core.leaves(p.period) as l
where l.lower_cell = %s
"""

Prefix = Annotated[str, typer.Argument(help="Geohash prefix of one to four characters.")]


def split(prefix: Prefix, dry_run: console.DryRun = False, as_json: console.AsJson = False) -> None:
    """Split a region, or a part of one, into smaller regions.

    The prefix gets 32 regions, and the rest of its old region is divided as little as possible.
    In every time partition, the region's leaf partition is replaced by one leaf partition for each
    smaller region that has rows there or is likely to get some. Reads and writes continue
    meanwhile. If the command is interrupted, run it again to resume.
    """
    _change("split", prefix, dry_run, as_json)


def merge(prefix: Prefix, dry_run: console.DryRun = False, as_json: console.AsJson = False) -> None:
    """Merge all regions that start with a prefix into a single region.

    This is the reverse of split. Reads and writes continue meanwhile. If the command is
    interrupted, run it again to resume.
    """
    _change("merge", prefix, dry_run, as_json)


@app.command("fill")
def fill(dry_run: console.DryRun = False, as_json: console.AsJson = False) -> None:
    """Move rows from the default partitions into their regions' partitions.

    A row is stored in a default partition if its region does not exist yet, or has no leaf
    partition for the row's time. If many rows belong to no region, regions are created for them.
    Reads and writes continue meanwhile.
    """
    with maintenance.connect() if dry_run else maintenance.exclusive() as connection:
        if dry_run:
            with connection.transaction(force_rollback=True):
                connection.execute(_ADD_REGIONS)
                steps = repartition.plan(connection, "fill_plan")
        else:
            maintenance.refuse_lagging_replica(connection)
            connection.execute(_ADD_REGIONS)
            steps = fill_leaves(connection)
        console.show([step.row() for step in steps], as_json)


def fill_leaves(
    connection: psycopg.Connection, parent: str | None = None
) -> list[repartition.Step]:
    """Move rows from the default partitions into their regions' partitions. Return the steps run.

    If `parent` is given, only that partitioned table is processed. Any repartition that a killed
    command left unfinished is undone first.
    """
    repartition.abandon_unfinished(connection)
    steps = repartition.plan(connection, "fill_plan")
    steps = [step for step in steps if parent in (None, step.parent)]
    repartition.carry_out(connection, steps)
    return steps


def fill_after_import() -> None:
    """Move newly imported rows from the default partitions into their regions' partitions.

    A failure only prints a note, because the daily maintenance will move the rows later.
    """
    try:
        with maintenance.exclusive() as connection:
            connection.execute("select core.add_default_leaf_regions('core.crime_data')")
            fill_leaves(connection)
    except OperatorError as problem:
        typer.echo(
            f"Some rows could not be moved to their region's partitions ({problem}). They remain "
            "usable, and `saferoute partitions maintain` will move them."
        )


def remove_regions_of(city: str) -> None:
    """Remove the regions that were created for a city, if no city or row uses them any more."""
    try:
        with maintenance.exclusive() as connection:
            released = connection.execute("select core.release_regions(%s)", [city]).fetchall()
            kept = [prefix for (prefix,) in released if not _remove_region(connection, prefix)]
            query = "select from core.cities where name = %s"
            is_city_deleted = not connection.execute(query, [city]).rowcount
    except OperatorError as problem:
        typer.echo(f"The empty partitions of {city} could not be removed yet: {problem}.")
        return
    if is_city_deleted and len(kept) < len(released):
        typer.echo(f"Removed the regions of {city} that were empty, with their partitions.")
    if kept and is_city_deleted:
        typer.echo(
            f"The partitions of the regions {', '.join(kept)} stay, because they hold people's "
            "positions or reports, or another city's crimes. Run this command again once those "
            "have expired."
        )


def _remove_region(connection: psycopg.Connection, prefix: str) -> bool:
    """Drop a region and its leaf partitions if they are empty. Return whether it was dropped."""
    if connection.execute(_HAS_ROWS, {"from": prefix, "to": f"{prefix}~"}).fetchone() == (True,):
        return False
    leaves = connection.execute(_LEAVES, [prefix]).fetchall()
    with bar(f"Removing region {prefix}", len(leaves)) as advance:
        for period, leaf in leaves:
            drop = partial(
                connection.execute, "select core.drop_empty_leaf(%s, %s)", [period, leaf]
            )
            if maintenance.with_lock_retries(connection, period, drop).fetchone() != (True,):
                return False
            advance(1)
    # Delete the row in `core.regions` last, because the partition health check warns about leaf
    # partitions that belong to no region.
    connection.execute("delete from core.regions where prefix = %s", [prefix])
    return True


@app.command("list")
def list_regions(as_json: console.AsJson = False) -> None:
    """List the regions.

    For each region, it shows the label and the number of leaf partitions, rows and bytes, summed
    over all partitioned tables and time partitions.
    """
    with maintenance.connect() as connection, connection.cursor(row_factory=dict_row) as cursor:
        cursor.execute(
            "select prefix, max(label) as label, count(leaf) as leaves,"
            " sum(row_estimate)::bigint as row_estimate, sum(bytes)::bigint as bytes"
            " from ops.region_leaves group by prefix order by prefix"
        )
        regions = cursor.fetchall()
    shown = [region for region in regions if as_json or region["leaves"]] or regions
    console.show(shown, as_json)
    if hidden := len(regions) - len(shown):
        typer.echo(
            f"{hidden:,} further regions have no leaves, and cost nothing. --json lists them."
        )


@app.command("suggest")
def suggest(
    rows: Annotated[
        int | None,
        typer.Option(
            min=1, help="Split if a leaf has more rows than this.", show_default="a million"
        ),
    ] = None,
    as_json: console.AsJson = False,
) -> None:
    """Suggest regions to split or merge.

    A merge is suggested if the regions that share a prefix together have fewer rows than a tenth of
    --rows in every period.
    """
    with maintenance.connect() as connection, connection.cursor(row_factory=dict_row) as cursor:
        cursor.execute(
            "select action, prefix, label, parent::text, busiest, row_estimate, share::float8,"
            " command from core.suggest_regions(%s)",
            [rows],
        )
        console.show(cursor.fetchall(), as_json)


def _change(action: str, prefix: str, dry_run: bool, as_json: bool) -> None:
    with maintenance.connect() if dry_run else maintenance.exclusive() as connection:
        if not dry_run:
            maintenance.refuse_lagging_replica(connection)
        # Update the list of regions before moving any rows, so that time partitions that are
        # created meanwhile already use the new regions.
        with connection.transaction(force_rollback=dry_run):
            _change_region(connection, action, prefix)
            steps = repartition.plan(connection, f"{action}_plan", prefix)
        if not dry_run:
            repartition.abandon_unfinished(connection)
            remaining = steps
            while remaining:
                repartition.carry_out(connection, remaining)
                remaining = repartition.plan(connection, f"{action}_plan", prefix)
                steps += remaining
        if steps or as_json:
            console.show([step.row() for step in steps], as_json)
        if not as_json:
            outcome = "would replace" if dry_run else "is complete, and has replaced"
            typer.echo(f"The {action} of {prefix} {outcome} leaves in {len(steps):,} periods.")


def _change_region(connection: psycopg.Connection, action: str, prefix: str) -> None:
    try:
        connection.execute(f"select core.{action}_region(%s)", [prefix])
    except psycopg.errors.InvalidParameterValue as error:
        raise OperatorError(str(error.diag.message_primary)) from error
