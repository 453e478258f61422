"""A migrated release, and the snapshot of its rows from before the migration."""

from dataclasses import dataclass

import psycopg
import pytest

from tests.support.postgres import Primary

CHANGED = {
    # Columns that a migration changes on purpose.
    "core.alert_groups": {"draw"},
    "core.crime_category_words": {"category"},
    "core.crime_coverage": {"covered_period", "area"},
    "partman.part_config": {"automatic_maintenance"},
    "core.owed_kinds": {"description"},
    "core.retentions": {"relations", "due_when"},
    "core.plan_limits": {"meaning", "remedy"},
    # The risk is calculated again, from the crimes as they are shown.
    "core.road_links": {
        "all_density",
        "street_density",
        "assumed_all_density",
        "assumed_street_density",
        # Alleys and unlit paths cost more.
        "base_penalty",
        "night_penalty",
        "quiet_penalty",
        "unlit_penalty",
    },
    # A sidewalk gets the lighting of its street.
    # A lit way may become isolated.
    "core.road_edges": {"is_lit", "isolation", "isolation_reason", "has_shops"},
    "core.cities": {"layers_changed_at"},
    # Opening hours that may have been misread become unknown.
    "core.places": {"open_minutes"},
    # A phone number that was stored with an extra zero after the country code is corrected.
    "core.contacts": {"address"},
    "core.contact_consents": {"address_digest"},
    # These flags become rows of core.owed_messages, and a count in core.alert_settings.
    "core.alerts": {"next_tier_at", "follow_up", "wrong_codes", "repeats"},
    # The e-mails to the operator no longer run `saferoute check` themselves.
    "core.concern_looks": {"checked_at"},
    "core.mailed_concerns": {"is_from_check", "host"},
    # Imports no longer compare the lines of crimes.
    "core.crime_key": {"line_number"},
    "core.crime_candidates": {"stood_line"},
    # The rows of one incident now count once in every file.
    "core.crime_files": {"merges_repeats"},
    # The database now judges the backups itself.
    "core.last_backup": {"state", "problems"},
    # The workers' schedule moves to core.sender_schedules.
    "core.senders": {"free_at", "next_code_at"},
    # In a restored dump, a new relation can get the OID of a dropped leaf, and lend it its name.
    "core.repartitions": {"old_leaves"},
}
RENAMED = {"core.held_contacts": "core.alert_recipients"}
TABLES = """
select format('%s.%s', c.relnamespace::regnamespace, c.relname),
    array(select a.attname::text from pg_attribute as a
        where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped order by a.attnum)
from pg_class as c
where c.relkind in ('r', 'p') and not c.relispartition
    and c.relnamespace::regnamespace::text in ('core', 'partman')
order by 1
"""
Tables = dict[str, tuple[list[str], set[str]]]


@dataclass(frozen=True)
class Upgrade:
    """A server whose database has been migrated, and the rows that it had before."""

    name: str
    primary: Primary
    before: Tables
    rerun: set[str]
    """The digests of the files of sql/ that the migration had to run."""
    totals: dict[str, set[tuple]]
    """The result of `crime_totals` before the migration."""


def only(*names: str) -> pytest.MarkDecorator:
    """Run a test on these databases instead of all."""
    return pytest.mark.parametrize("upgrade", names, indirect=True)


def crime_totals(connection: psycopg.Connection) -> dict[str, set[tuple]]:
    """Return each city's total in each of the analysts' views of crimes."""
    views = "select viewname from pg_views where schemaname = 'analytics' and viewname ~ '^crimes'"
    query = "select city, sum({0}) from analytics.{1} group by city having sum({0}) > 0"
    return {
        view: set(connection.execute(query.format(1 if view == "crimes" else "crimes", view)))
        for (view,) in connection.execute(views)
    }


def rows_of(connection: psycopg.Connection) -> Tables:
    """Return each table's columns, and its rows as text."""
    return {
        table: (columns, table_rows(connection, table, columns))
        for table, columns in connection.execute(TABLES).fetchall()
    }


def table_rows(connection: psycopg.Connection, table: str, columns: list[str]) -> set[str]:
    """Return a table's rows as text, without the columns that a migration changes on purpose."""
    kept = [f'"{name}"' for name in columns if name not in CHANGED.get(table, set())]
    query = f"select row({', '.join(kept)})::text from {table}"
    return {row for (row,) in connection.execute(query).fetchall()}
