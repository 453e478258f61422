"""Import the rows of a feed that have changed since its last download."""

import psycopg

from common.settings import settings
from ops.database import risk
from ops.database.partitions.regions import fill_after_import
from ops.loading.crimes.formats import wanted
from ops.loading.crimes.loading import Request
from ops.loading.crimes.report import print_import
from ops.loading.crimes.staging import COPY, array_literal, make_months
from ops.loading.crimes.summary import Summary
from ops.loading.feeds.copies import Changes
from ops.loading.importing import importing
from ops.shared import priority
from ops.shared.progress import bar

_COMPARE = "select core.compare_feed_changes(%s, %s, %s, %s, %s, %s, %s)::text"
_STORE = "select core.store_feed_changes(%s::core.crime_loads)"


def import_changes(changes: Changes, request: Request) -> Summary | None:
    """Load the changes in one transaction, refresh the risk, and print the summary.

    Return None, with nothing written, if the database needs all rows to judge them.
    """
    conninfo, summary = settings().owner_conninfo, None
    with importing(conninfo) as connection:
        priority.give_way(connection)
        with connection.transaction():
            if (load := _compare(connection, changes, request)) is None:
                raise psycopg.Rollback
            make_months(connection, conninfo)
            [(figures,)] = connection.execute(_STORE, [load])
            summary = Summary(**figures)
        if summary is None:
            return None
        risk.refresh(connection)
    fill_after_import()
    print_import(f"{request.city} (changes only)", summary, is_whole=False)
    return summary


def _compare(connection: psycopg.Connection, changes: Changes, request: Request) -> str | None:
    with bar("Waiting for other imports"):
        [(city_id,)] = connection.execute("select core.begin_crime_import(%s)", [request.city])
    chosen = wanted(request.format_name, request.mapping, request.source)[0]
    if "+" in chosen.columns.get("category", ""):
        return None  # Only a whole import reads columns of 0 and 1 as kinds.
    kind = chosen.kind
    with bar("Comparing"):
        with connection.cursor() as cursor, cursor.copy(COPY) as copy:
            for number, fields in enumerate(changes.rows(), 1):
                copy.write_row((number, array_literal([*fields, kind] if kind else fields)))
        files = [changes.whole_digest, changes.digest]
        counts = [changes.withdrawn, changes.added]
        values = [city_id, request.source, *files, *counts, request.intent]
        [(load,)] = connection.execute(_COMPARE, values)
    return None if load is None else str(load)
