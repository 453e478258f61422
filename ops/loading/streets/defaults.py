"""Look up the kinds of way that a country opens to walkers without a tag."""

import psycopg
import tzfpy

from ops.loading.streets.reader import Defaults

_KINDS = "select highway from core.walking_defaults where country = core.country_at(%s, %s, %s)"


def walking_defaults(connection: psycopg.Connection) -> Defaults:
    """Return a lookup in core.walking_defaults by position, because a map may span a border."""
    by_zone: dict[str, set[str]] = {}

    def kinds_at(lon: float, lat: float) -> set[str]:
        zone = tzfpy.get_tz(lon, lat)
        if zone not in by_zone:
            by_zone[zone] = {kind for (kind,) in connection.execute(_KINDS, [zone, lon, lat])}
        return by_zone[zone]

    return kinds_at
