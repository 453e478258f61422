"""Maps, places and crimes that were imported before the migration work without a new import."""

import psycopg
import pytest

from tests.migration.awkward_rows import HOURS
from tests.migration.released.upgrades import Upgrade, crime_totals, only

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

IS_SHOWN = """(d.source, d.category) not in (
    select source, category from core.crime_precision where level = 'hidden'
)"""
CORNER = """
select a.name, b.name, st_x(st_endpoint(a.geom)), st_y(st_endpoint(a.geom))
from core.road_edges as a inner join core.road_edges as b on b.source = a.target
where a.name < b.name
order by a.edge_id, b.edge_id
limit 1
"""


@only("a8386df.dump", "39500b9.dump")
def test_the_stored_risk_is_that_of_the_shown_crimes(migrated: psycopg.Connection) -> None:
    query = "select risk_at_night from analytics.risk_by_street order by id"
    stored = [risk for (risk,) in migrated.execute(query)]
    assert any(stored)
    migrated.execute("update core.risk_tests set street_weight = null")
    migrated.execute("select core.refresh_city_risk(city_id, '{}') from core.cities")
    assert stored == pytest.approx([risk for (risk,) in migrated.execute(query)], abs=1e-6)


def test_analysts_count_the_same_crimes(upgrade: Upgrade, migrated: psycopg.Connection) -> None:
    totals = crime_totals(migrated)
    shown = f"select count(*) from core.crime_data as d where source <> 'people' and {IS_SHOWN}"
    [(stored,)] = migrated.execute(shown)
    assert sum(crimes for _, crimes in totals["crimes_by_cell_year"]) == stored
    # Versions before 1.0.0 withheld small groups, or assigned crimes to cities by another rule.
    if not upgrade.name.startswith(("266efe9", "6ff6b81", "9f1e343")):
        assert {view: totals[view] for view in upgrade.totals} == upgrade.totals


@only("9f1e343")
def test_stored_opening_hours_are_kept_only_if_they_are_plain(migrated: psycopg.Connection) -> None:
    query = """select p.opening_hours, core.open_for(p, '2027-01-02 01:00') is not null
        from core.places as p where p.city_id = 0"""
    assert dict(migrated.execute(query).fetchall()) == HOURS


def test_place_search_finds_streets_and_crossings_imported_before_the_migration(
    migrated: psycopg.Connection,
) -> None:
    one, other, lon, lat = migrated.execute(CORNER).fetchone()
    street, crossing, place = migrated.execute(
        "select api.search_places(%s) -> 0, api.search_places(%s) -> 0, api.place_at(%s, %s)",
        [one.lower(), f"{one} and {other}", lon, lat],
    ).fetchone()
    assert street["name"] == one
    assert crossing["name"] == f"{one} & {other}"
    assert {place["street"], place["cross_street"]} == {one, other}
    assert place["emergency_number"]


@only("9f1e343.dump")
def test_stored_maps_get_the_junctions_that_an_import_gives(migrated: psycopg.Connection) -> None:
    query = "select * from core.road_junctions order by vertex_id"
    stored = migrated.execute(query).fetchall()
    with migrated.transaction(force_rollback=True):
        migrated.execute("create temporary table edges as table core.road_edges")
        migrated.execute("delete from core.road_edges")
        migrated.execute("insert into core.road_edges table edges")
        assert stored == migrated.execute(query).fetchall() != []


@only("9f1e343.dump")
def test_stored_maps_get_all_their_main_roads_in_wide_tiles(migrated: psycopg.Connection) -> None:
    length = """
        select sum(st_length(st_transform(geom, 4326)::geography)) from core.{}
        where highway = any(core.tile_highways(11))
    """
    [[merged]], [[whole]] = (
        migrated.execute(length.format(table)) for table in ("overview_lines", "road_edges")
    )
    assert merged / whole == pytest.approx(1, abs=0.02)


@only("6ff6b81.dump")
def test_night_routes_avoid_woodland_trails_on_a_map_imported_before_the_migration(
    migrated: psycopg.Connection,
) -> None:
    night = "2026-12-25T23:30-05:00"
    query = "select api.safe_routes(-77.07173, 38.9247, -77.0523, 38.93414, %s)"
    safest = migrated.execute(query, [night]).fetchone()[0]["features"][-1]["properties"]
    assert not [step for step in safest["steps"] if "Trail" in step["street"]]
    assert (safest["fast_road_m"], safest["unmarked_crossings"]) == (None, None), "not judged yet"
    rim = migrated.execute("select api.risk_at(-77.0405, 38.9342, %s)", [night]).fetchone()[0]
    assert rim["risk"] is None
    sidewalks = "select count(*) from core.road_edges where sidewalk_of = '6th Street Northeast'"
    assert migrated.execute(sidewalks).fetchone()[0] > 10


def test_recent_crimes_are_counted_right_after_the_migration(migrated: psycopg.Connection) -> None:
    """The migration fills core.recent_crimes, so no refresh of the risk is needed."""
    counted, stored = migrated.execute(
        f"""
        select (select sum(crimes) from core.recent_crimes), count(*)
        from core.cities as c, upper(core.city_data_period(c.city_id)) as until,
            core.crime_data as d
        where d.geom && core.risk_area(c) and d.occurred_at between until - interval '1 y' and until
            and {IS_SHOWN}
        """
    ).fetchone()
    assert counted == stored >= 90
