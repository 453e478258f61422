"""Find the maps that an earlier release imported, and that lack what a new import would add."""

import psycopg

from ops.loading.streets.command import reader_version

# Release 1.0.0 had version 9, but did not record it. It was the first to set has_traffic_tags.
_OUTDATED = """
select name from core.cities
where coalesce(reader_version, case when has_traffic_tags is null then 0 else 9 end) < %s
order by name
"""


def outdated_maps(connection: psycopg.Connection) -> list[str]:
    """Return the names of the cities whose maps need a new import."""
    return [name for (name,) in connection.execute(_OUTDATED, [reader_version()])]
