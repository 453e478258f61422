"""The migration coarsens the private crimes that a release has stored."""

from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.releases import DATABASE, server_of

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

STORED = """
update core.crime_data as d set published_category = n.name, category = 'assault', source = n.source
from (values
    ('crime 4', 'Häusliche Gewalt', 'open'), ('crime 5', 'Assault QX7', 'open'),
    ('crime 6', 'Assault', 'open'), ('crime 7', 'Domestic violence', 'careful')
) as n (id, name, source)
where d.source_id = n.id;
insert into core.crime_precision values ('careful', '*', 'area')
"""
SHOWN = """
select time_precision, st_asbinary(geom) in (select st_asbinary(geom) from core.crime_data)
from analytics.crimes where category = 'assault' order by occurred_at
"""
ALONG_ROUTES = """
select sum(r.crimes), count(*) filter (where exists (
    select from core.crime_data as d
    where st_dwithin(st_transform(d.geom, c.utm_srid), st_point(r.x_m, r.y_m, c.utm_srid), 0.01)
))
from core.recent_crimes as r inner join core.cities as c using (city_id)
where r.category = 'assault'
"""


def test_stored_private_crimes_are_coarsened(cluster_directory: Path) -> None:
    with (
        server_of("a4834f4", cluster_directory / "releases" / "private") as primary,
        psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as db,
    ):
        db.execute(STORED)
        db.execute("select core.refresh_risk()")
        assert db.execute(SHOWN).fetchall().count(("exact", True)) == 3
        list(bring_up_to_date(primary.conninfo(DATABASE), known()))
        assert db.execute(SHOWN).fetchall() == [
            ("day", False),
            ("day", False),
            ("exact", True),
            ("month", False),
        ]
        assert db.execute(ALONG_ROUTES).fetchone() == (4, 1)
