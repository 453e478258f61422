"""An unmarked crossing buys at most 240 m of detour, even if it is riskier than the way round."""

import psycopg
import pytest

from tests.support import scenes
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.scenes import Scene

HOMES = "highway=residential|lit=yes|name="
SCENES: dict[str, Scene] = {
    f"{2 * north} m": [
        (HOMES + "Short Street", [(0, 0), (190, 0)]),
        (HOMES + "Corner", [(190, 0), (200, 0), (210, 0)]),
        (HOMES + "Short Street", [(210, 0), (400, 0)]),
        (HOMES + "Long Street", [(0, 0), (0, north), (200, north), (400, north), (400, 0)]),
        ("highway=primary|name=Main Road", [(200, -50), (200, 0), (200, north), (200, 400)]),
        ("highway=traffic_signals", [(200, north)]),
    ]
    for north in (110, 200)
}


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


@pytest.mark.parametrize(
    ("detour", "short_risk", "crossings"), [("220 m", 0, 0), ("400 m", 0, 1), ("400 m", 0.1, 0)]
)
def test_more_than_240_m_need_another_gain(
    own_db: psycopg.Connection, detour: str, short_risk: float, crossings: int
) -> None:
    own_db.execute("""
        insert into core.risk_factors (city_id, week_hour, all_factors, street_factors, mean_risk)
        select city_id, generate_series(1, 48), '{1}', '{0}', 0.1 from core.cities
    """)
    own_db.execute(
        """
        update core.road_links as l set street_density = 0, neighbourhood = 1, all_density =
            case e.name when 'Long Street' then 0 when 'Short Street' then %s else 0.5 end
        from core.road_edges as e where e.edge_id = l.edge_id
        """,
        [short_risk],
    )
    own_db.commit()
    trip = scenes.trip(SCENES, detour, "2026-06-15T12:00Z") | {"max_detour": 2}
    answer = by_postgresql(own_db, trip)
    assert answer["features"][-1]["properties"]["unmarked_crossings"] == crossings
    assert by_engine(own_db, known(own_db), trip) == answer
