"""The migration protects the victims of trafficking whose crimes a release has stored."""

from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.releases import DATABASE, server_of

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

STORED = """
update core.crime_data as d set published_category = n.name, category = 'other', source = n.source
from (values
    ('crime 4', 'HUMAN TRAFFICKING', 'open'), ('crime 5', 'Trata de personas', 'open'),
    ('crime 6', 'Modern slavery', 'discreet'), ('crime 7', '64A', 'careful'),
    ('crime 8', 'Fraud', 'open')
) as n (id, name, source)
where d.source_id = n.id;
insert into core.crime_precision
values ('discreet', 'sexual offence', 'hidden'), ('careful', 'other', 'area');
select core.refresh_risk()
"""
SHOWN = """
select category, time_precision,
    st_asbinary(geom) in (select st_asbinary(geom) from core.crime_data)
from analytics.crimes where category !~ '^small' order by occurred_at
"""
ALONG_ROUTES = """
select category, sum(crimes) from core.recent_crimes where category !~ '^small' group by 1
"""


def test_stored_trafficking_is_coarsened_or_hidden(cluster_directory: Path) -> None:
    with (
        server_of("42625d8", cluster_directory / "releases" / "trafficking") as primary,
        psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as db,
    ):
        db.execute(STORED)
        assert db.execute(SHOWN).fetchall().count(("other", "exact", True)) == 4
        list(bring_up_to_date(primary.conninfo(DATABASE), known()))
        assert db.execute(SHOWN).fetchall() == [
            ("human trafficking", "day", False),
            ("human trafficking", "day", False),
            ("human trafficking", "month", False),
            ("other", "exact", True),
        ]
        assert dict(db.execute(ALONG_ROUTES).fetchall()) == {"human trafficking": 3, "other": 1}
