"""`/tiles`: public map tiles, read from a standby and cached by the gateway."""

import math
from collections.abc import Iterator
from typing import Any

import httpx
import mapbox_vector_tile
import numpy as np
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.nginx import Front, running_gateway
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import Api

Tile = dict[str, Any]
ZOOM = 15
MONDAY_NIGHT, SUNDAY_NIGHT = 0, 6 * 24
CRIMES = """
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select
    %s, number::text, now() - interval '2 hours', st_geohash(place, 5), 'exact', category, '', place
from generate_series(1, %s) as number
cross join tests.town_point(%s, 30) as place
cross join (select category from core.crime_categories where is_street_violence limit 1) as c
"""


@pytest.fixture(scope="module")
def town(database: psycopg.Connection, primary: Primary, standby: Primary) -> Iterator[None]:
    """Create the test town Gridton. Its High Street is risky on weekends, and its West Road has no
    crime data.
    """
    database.execute("select tests.add_streets()")
    # Add enough streets for a tile to be compressed.
    database.execute(
        "select tests.add_street(100 + n, 'Lane ' || n, 40 + 3 * n, 40, 40 + 3 * n, 60)"
        " from generate_series(1, 99) as n"
    )
    database.execute(
        "update core.road_edges set highway = 'footway', is_sidewalk = true, level = 1"
        " where name = 'Lane 1'"
    )
    database.execute("update core.road_links set all_density = 0.5 where all_density is not null")
    database.execute("update core.risk_factors set all_factors = '{0.2}' where week_hour <= 24")
    database.execute("select core.refresh_time_of_day_factors(city_id) from core.cities")
    database.execute(
        "insert into core.crime_coverage (source, city_id, area, area_method, covered_period)"
        " select 'police', city_id, st_multi(walkable_bounds), 'given',"
        " tstzmultirange(tstzrange(now() - interval '1 year', now())) from core.cities"
    )
    database.execute(CRIMES, ["police", 3, 30])
    database.execute(CRIMES, ["people", 1, 1500])
    wait_for_replay(primary, standby)
    yield
    database.execute("delete from core.crime_data")
    database.execute("delete from core.cities where name = 'Gridton'")


@pytest.fixture(scope="module")
def front(api: Api) -> Iterator[Front]:
    with running_gateway(api=[int(api.url.rpartition(":")[2])]) as running:
        yield running


@pytest.fixture(scope="module")
def place(town: None, database: psycopg.Connection) -> tuple[float, float]:
    """Return the longitude and latitude of a point near the west end of High Street."""
    row = database.execute("select st_x(p), st_y(p) from tests.town_point(30, 30) as p").fetchone()
    assert row is not None
    return row


def address(layer: str, place: tuple[float, float], zoom: int = ZOOM) -> str:
    lon, lat = place
    across = 2**zoom
    x = int((lon + 180) / 360 * across)
    y = int((1 - math.asinh(math.tan(math.radians(lat))) / math.pi) / 2 * across)
    return f"/tiles/{layer}/{zoom}/{x}/{y}.mvt"


def features(answer: httpx.Response, layer: str) -> list[Tile]:
    assert answer.status_code == 200, answer.text
    assert answer.headers["content-type"] == "application/vnd.mapbox-vector-tile"
    tile = mapbox_vector_tile.decode(answer.content)
    assert set(tile) <= {layer}
    return tile[layer]["features"] if tile else []


def risks(client: httpx.Client, place: tuple[float, float], hour: int | None) -> set[float | None]:
    query = {} if hour is None else {"hour": hour}
    found = features(client.get(address("risk", place), params=query), "risk")
    return {feature["properties"].get("risk") for feature in found}


def test_streets_have_names(client: httpx.Client, place: tuple[float, float]) -> None:
    found = features(client.get(address("streets", place)), "streets")
    assert {"kind": "residential", "name": "High Street"} in [one["properties"] for one in found]
    assert {one["geometry"]["type"] for one in found} <= {"LineString", "MultiLineString"}


@pytest.mark.parametrize("layer", ["streets", "risk"])
def test_sidewalks_are_marked(client: httpx.Client, place: tuple[float, float], layer: str) -> None:
    found = [one["properties"] for one in features(client.get(address(layer, place)), layer)]
    assert {(one["kind"], one.get("sidewalk"), one.get("level")) for one in found} == {
        ("residential", None, None),
        ("footway", True, 1),
    }


def test_risk_depends_on_the_requested_hour(
    client: httpx.Client, place: tuple[float, float]
) -> None:
    night = {round(risk, 2) if risk else risk for risk in risks(client, place, MONDAY_NIGHT)}
    assert night == {0.1, None}  # West Road has no crime data.
    assert risks(client, place, SUNDAY_NIGHT) == {0.5, None}
    [mean] = risks(client, place, None) - {None}
    assert mean == pytest.approx((5 * 0.1 + 2 * 0.5) / 7, abs=0.01)


def test_tile_coordinates_are_accurate(client: httpx.Client, place: tuple[float, float]) -> None:
    """The end of High Street must appear 30 m south and 30 m west of the point `place`, which is
    where it really is.
    """
    for zoom in (10, 13, 16):
        found = features(client.get(address("streets", place, zoom)), "streets")
        if zoom == 10:
            assert found == []  # Residential streets are omitted at this zoom.
            continue
        ends = {
            tuple(end)
            for one in found
            if one["properties"]["name"] == "High Street"
            for end in np.reshape(one["geometry"]["coordinates"], (-1, 2)).tolist()
        }
        across, (lon, lat) = 2**zoom, place
        x = (lon + 180) / 360 * across % 1 * 4096
        y = (1 - math.asinh(math.tan(math.radians(lat))) / math.pi) / 2 * across % 1 * 4096
        metre = 4096 * across / (40_075_017 * math.cos(math.radians(lat)))
        # The decoded tile's y axis points up and that of `y` points down, hence 4096 - b.
        distances = [math.hypot(a - x, 4096 - b - y) / metre for a, b in ends]
        assert min(distances) == pytest.approx(math.hypot(30, 30), abs=1 + 1 / metre)


def test_wide_tiles_merge_main_roads_and_show_their_current_risk(database, place):
    def drawn(layer: str) -> list[Tile]:
        z, x, y = address(layer, place, 10).removesuffix(".mvt").split("/")[3:]
        query = f"""select tiles.{layer}({z}, {x}, {y}, '{{"hour": {SUNDAY_NIGHT}}}')"""
        [[tile]] = database.execute(query)
        return mapbox_vector_tile.decode(tile)[layer]["features"] if tile else []

    with database.transaction(force_rollback=True):
        database.execute("""
            select tests.add_street(300 + n, 'Ring', 20 * n, 90, 20 * n + 20, 90)
            from generate_series(1, 30) as n;
            create temporary table ring as select * from core.road_edges where name = 'Ring';
            create temporary table links as table core.road_links;
            delete from core.road_edges where name = 'Ring';
            update ring set highway = 'primary';
            insert into core.road_edges table ring;
            insert into core.road_links table links on conflict do nothing;
            update core.road_links set all_density = 0.25, street_density = 0
        """)
        [street], [risk] = drawn("streets"), drawn("risk")
        assert street["properties"] == {"kind": "primary", "name": "Ring"}
        assert risk["properties"] == {"kind": "primary", "risk": 0.25}
        metre = 4096 * 2**10 / (40_075_017 * math.cos(math.radians(place[1])))
        for lines in (street["geometry"]["coordinates"], risk["geometry"]["coordinates"]):
            assert len(lines) <= 4
            assert sum(math.dist(*line) for line in lines) / metre == pytest.approx(600, abs=15)
        database.execute("update core.road_links set all_density = null")
        assert [one["properties"] for one in drawn("risk")] == [{"kind": "primary"}]
        database.execute("delete from core.road_edges")
        assert drawn("streets") == []


def test_a_wide_tile_of_a_large_city_counts_every_incident_but_no_report(database, place):
    z, x, y = address("incidents", place, 9).removesuffix(".mvt").split("/")[3:]
    with database.transaction(force_rollback=True):
        database.execute("""
            insert into core.recent_crimes
            select city_id, floor(st_y(p) / core.band_metres()), st_x(p) + n / 1e5, st_y(p),
                (select min(category) from core.crime_categories where is_street_violence),
                n > 50000, 2
            from core.cities, st_transform(tests.town_point(30, 30), utm_srid) as p,
                generate_series(1, 50010) as n
            where name = 'Gridton'
        """)
        [[rough]] = database.execute(f"select tiles.incidents({z}, {x}, {y})")
    [[exact]] = database.execute(f"select tiles.incidents({z}, {x}, {y})")
    [many], [few] = (mapbox_vector_tile.decode(t)["incidents"]["features"] for t in (rough, exact))
    assert many["properties"] == {"incidents": 100_000, "street_violence": 100_000}
    assert many["geometry"] == few["geometry"]


def test_incidents_are_aggregated_into_grid_squares(
    client: httpx.Client, place: tuple[float, float]
) -> None:
    """An incident that a user reported is not counted."""
    for zoom in (9, 12, 14, 18):
        [found] = features(client.get(address("incidents", place, zoom)), "incidents")
        assert found["properties"] == {"incidents": 3, "street_violence": 3}
        assert found["geometry"]["type"] == "Point"
        side = 4096 / 16 * 2 ** max(0, zoom - 14)
        if side <= 4096:
            assert [c % side for c in found["geometry"]["coordinates"]] == [side / 2, side / 2]


def test_a_versioned_url_is_immutable(
    client: httpx.Client,
    place: tuple[float, float],
    database: psycopg.Connection,
    primary: Primary,
    standby: Primary,
) -> None:
    def tiles() -> str:
        found = client.get("/tiles/risk.json?hour=3").json()
        assert found["tilejson"] == "3.0.0"
        fields = found["vector_layers"][0]["fields"]
        assert fields.keys() == {"risk", "isolation", "kind", "sidewalk", "level"}
        [template] = found["tiles"]
        z, x, y = address("risk", place)[:-4].split("/")[3:]
        return template.replace("{z}", z).replace("{x}", x).replace("{y}", y)

    before = tiles()
    assert before.startswith(f"{client.base_url}")
    assert before.endswith("&hour=3")
    assert client.get(before).headers["cache-control"] == "public, max-age=31536000, immutable"
    # A request for the new version succeeds even if the standby has not replayed it yet.
    with psycopg.connect(standby.conninfo("contract"), autocommit=True) as reader:
        wait_for_replay(primary, standby)
        reader.execute("select pg_wal_replay_pause()")
        try:
            database.execute("update core.cities set imported_at = clock_timestamp()")
            row = database.execute("select core.tile_version()").fetchone()
            assert row is not None
            newest = client.get(f"{address('risk', place)}?v={row[0]}")
            assert newest.headers["cache-control"].endswith("immutable")
        finally:
            reader.execute("select pg_wal_replay_resume()")
    wait_for_replay(primary, standby)
    after = tiles()
    assert after != before
    assert client.get(before).headers["cache-control"] == "public, max-age=60"
    assert client.get(after).headers["cache-control"].endswith("immutable")


def test_hours_with_the_same_risk_share_a_url(client: httpx.Client, town: None) -> None:
    def tiles(day: int) -> list[str]:
        return client.get(f"/tiles/risk.json?hour={24 * day + 3}").json()["tiles"]

    friday, saturday, sunday = 4, 5, 6
    assert tiles(friday) == tiles(0) != tiles(saturday) == tiles(sunday)


def test_layers_are_listed(client: httpx.Client, town: None) -> None:
    found = client.get("/tiles").json()["layers"]
    assert [each["layer"] for each in found] == ["streets", "risk", "incidents", "base", "local"]
    for each in found:
        assert client.get(each["tilejson"]).json()["name"] == each["layer"]


@pytest.mark.parametrize(
    ("path", "status", "code"),
    [
        ("risk/30/0/0.mvt", 400, "SR161"),
        ("risk/14/16384/0.mvt", 400, "SR161"),
        ("streets/2/0/4.mvt", 400, "SR161"),
        ("streets/-1/0/0.mvt", 400, "SR161"),
        ("incidents/14/x/1e3.mvt", 400, "SR161"),
        ("incidents/14/99999999999999999999/0.mvt", 400, "SR161"),
        ("users/14/0/0.mvt", 404, "SR160"),
        ("users.json", 404, "SR160"),
        ("risk/14/0/0.mvt?hour=168", 400, "SR018"),
        ("risk/14/0/0.mvt?hour=now", 400, "SR018"),
        ("risk.json?hour=-1", 400, "SR018"),
    ],
)
def test_unknown_tiles_and_layers_are_refused(
    client: httpx.Client, path: str, status: int, code: str
) -> None:
    assert_error(client.get(f"/tiles/{path}"), status, code)


def test_the_gateway_caches_tiles(
    front: Front, client: httpx.Client, place: tuple[float, float]
) -> None:
    def ask(name: str, **headers: str) -> tuple[httpx.Response, str]:
        answer = caller.get(path, headers={"X-Request-Id": name, **headers})
        line = front.logged(name)
        assert answer.headers["x-request-id"] == name
        assert line["path"] == "/tiles/streets"  # The log must not reveal the place.
        return answer, line["process"]

    path = address("streets", place)
    with httpx.Client(base_url=front.url) as caller:
        first, asked = ask("tile-1")
        again, not_asked = ask("tile-2")
        plain, nor_now = ask("tile-3", **{"Accept-Encoding": "identity"})
    assert (bool(asked), not_asked, nor_now) == (True, "", "")
    kinds = [answer.headers.get("content-encoding") for answer in (first, again, plain)]
    assert kinds == ["gzip", "gzip", None]
    assert first.content == again.content == plain.content == client.get(path).content
