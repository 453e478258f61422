"""`saferoute export`: write an analysts' view to a file."""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Annotated

import psycopg
import typer
from psycopg import sql

from common.settings import sessions, settings
from ops.database.analysts.view import View
from ops.shared import logins, optional
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_LATE = timedelta(minutes=5)
"""The command warns if the analysts' standby lags by more than this."""
_VIEWS = """
select c.relname::text, array_agg(a.attname::text order by a.attnum)
from pg_class as c inner join pg_attribute as a on a.attrelid = c.oid and a.attnum > 0
where c.relnamespace = 'analytics'::regnamespace and c.relkind = 'v'
    and has_table_privilege(c.oid, 'select')
group by c.relname
order by c.relname
"""
_AS_OF = "select as_of from analytics.data_as_of where data = 'this server'"


def export(
    view: Annotated[
        str, typer.Argument(metavar="VIEW", help="A view for analysts, such as risk_by_street.")
    ],
    file: Annotated[
        Path,
        typer.Argument(
            metavar="FILE",
            help="A file that does not exist. Its ending says what it becomes: .parquet "
            "(GeoParquet), .geojson, .csv or .gpx.",
        ),
    ],
    city: Annotated[str | None, typer.Option(help="Only this city.")] = None,
    month: Annotated[str | None, typer.Option(metavar="YYYY-MM", help="Only this month.")] = None,
) -> None:
    """Export an analysts' view for QGIS, a spreadsheet, a notebook or a GPS device.

    The command connects to the analysts' standby as `analyst`, so it reads only what analysts may
    read and does not slow down the app. Positions are longitude and latitude (WGS 84).
    """
    # Imported here because Arrow takes half a second to load, which would slow every command.
    with optional.imports():
        from ops.database.analysts import files as export_files

    write = export_files.WRITERS.get(file.suffix.lower())
    if write is None:
        raise OperatorError(
            f"the file type of {file.name} is not supported: use one of "
            f"{', '.join(export_files.WRITERS)}"
        )
    view = view.removeprefix("analytics.")
    conninfo = analysts_conninfo()
    wanted = _find(conninfo, view, {"city": city, "month": month and _first_day(month)})
    if file.suffix.lower() == ".gpx" and "geom" not in wanted.columns:
        raise OperatorError(f"{view} has no coordinates, so it cannot be a GPX file: use .csv")
    with _new_file(file) as target, bar(f"Exporting {view} (rows)") as advance:
        rows = write(conninfo, wanted, target, advance)
    print(f"{file}: {rows:,} rows of {view}")
    if not rows:
        typer.echo("No rows may mean no data. The view sources shows what is covered.", err=True)


def analysts_conninfo() -> str:
    """Return the connection string for the analysts' standby, as the role `analyst`."""
    host, port = settings().analyst_host
    return psycopg.conninfo.make_conninfo(
        host=host,
        port=port,
        user="analyst",
        password=logins.password("analyst_password"),
        dbname=settings().database,
        connect_timeout=5,
        options=sessions.options(sessions.RESULTS),
        **settings().libpq_tls,
    )


def _find(conninfo: str, name: str, wanted: Mapping[str, str | None]) -> View:
    """Look up the view `name`, and return it with a row filter.

    `wanted` maps column names to required values. A value of None does not filter.
    """
    try:
        connection = psycopg.connect(conninfo)
    except psycopg.OperationalError as error:
        reason = str(error).strip().splitlines()[0]
        raise OperatorError(
            f"cannot connect to the analysts' standby ({reason}): check `saferoute status`, "
            "SAFEROUTE_ANALYST_ADDRESS and SAFEROUTE_ANALYST_PASSWORD"
        ) from error
    with connection:
        views: dict[str, list[str]] = dict(connection.execute(_VIEWS).fetchall())
        if name not in views:
            raise OperatorError(f"there is no view {name}: choose one of {', '.join(views)}")
        given = {column: value for column, value in wanted.items() if value is not None}
        if lacking := [column for column in given if column not in views[name]]:
            raise OperatorError(f"the view {name} has no {lacking[0]}: leave --{lacking[0]} out")
        if "city" in given:
            given["city"] = _city(connection, name, given["city"])
        row = connection.execute(_AS_OF).fetchone()
        conditions = sql.SQL(" and ").join(
            sql.SQL("{} = {}").format(sql.Identifier(column), sql.Literal(value))
            for column, value in given.items()
        )
        where = sql.SQL("where {}").format(conditions) if given else sql.SQL("")
        if name.startswith("crimes"):
            _warn_about_gaps(connection, name, where)
    _warn_about_lag(row[0] if row else None)
    return View(name, views[name], where)


def _warn_about_gaps(connection: psycopg.Connection, view: str, where: sql.Composable) -> None:
    """Print a view's warnings. That takes a query of its own, because ADBC drops them."""
    connection.add_notice_handler(lambda notice: typer.echo(f"{notice.message_primary}.", err=True))
    query = sql.SQL("select count(*) from {} {}").format(sql.Identifier("analytics", view), where)
    with bar("Looking for gaps in the data"):
        connection.execute(query)


def _city(connection: psycopg.Connection, view: str, typed: str) -> str:
    """Return the city's name as the view spells it. Warn if the view has no rows for it."""
    source = sql.Identifier("analytics", view)
    exact = sql.SQL("select from {} where city = %s limit 1").format(source)
    if connection.execute(exact, [typed]).rowcount:
        return typed
    every = sql.SQL("select distinct city from {} where city is not null order by 1").format(source)
    cities = {city.lower(): str(city) for (city,) in connection.execute(every)}
    if typed.lower() not in cities:
        names = ", ".join(cities.values()) or "none"
        typer.echo(f"{view} has no rows for the city {typed!r}. Its cities are: {names}.", err=True)
    return cities.get(typed.lower(), typed)


def _warn_about_lag(as_of: datetime | None) -> None:
    if as_of is None or (behind := datetime.now(UTC) - as_of) > _LATE:
        since = "an unknown time" if as_of is None else f"{behind.total_seconds() / 60:,.0f} min"
        typer.echo(
            f"The analysts' standby is {since} behind, so the export may lack recent data. See "
            "`saferoute replicas status`.",
            err=True,
        )


def _first_day(month: str) -> str:
    try:
        return f"{datetime.strptime(month, '%Y-%m'):%Y-%m-%d}"
    except ValueError as error:
        raise OperatorError(f"--month takes a month as 2026-11, not {month}") from error


@contextmanager
def _new_file(path: Path) -> Iterator[Path]:
    """Yield a temporary path, and rename it to `path` if the block succeeds."""
    if path.exists():
        raise OperatorError(f"{path} already exists: name a new file")
    part = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        yield part
        part.rename(path)
    except OSError as error:
        raise OperatorError(f"{path} cannot be written: {error.strerror or error}") from error
    finally:
        part.unlink(missing_ok=True)
