"""Measure how well risk scores predict the place and hour of the next quarter's street violence.

Risk is computed per street, but the forecast is scored on a grid. So the test city has one 10 m
street in each 50 m grid cell of Washington's wards 3 and 4. The product's `core.refresh_risk()`
then produces the forecast for every cell before each quarter.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

import numpy as np
import numpy.typing as npt
import psycopg

from bench.harness.postgres import one
from bench.report import Result
from bench.risk.washington import ZONE, import_crimes, know_until, midnight

Floats = npt.NDArray[np.float64]
QUARTERS = [midnight(year, month) for year in (2015, 2016, 2017) for month in (1, 4, 7, 10)][:11]
QUARTER = timedelta(days=91)
WARDS = ("3", "4")
HOUR_SHARE = np.repeat([5, 2], 24) / 168
# The weight of a uniform forecast that is mixed into ours. Without it, a crime in a place with a
# forecast of 0 would score log(0), which is minus infinity.
UNIFORM = 0.05
AREA = 0.05
GOAL_BITS, GOAL_PAI = 1.74, 9.15

_CITY = """
    insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
    values ('Wards', 'America/New_York', 32618, st_makeenvelope(-77.13, 38.89, -76.98, 39.0, 4326))
    returning city_id
"""
# Only "populated" grid cells get a street and are scored. A cell is populated if a crime occurred
# at any time in the block of 7 x 7 cells around it.
_CELLS = """
    create table cells as
    select row_number() over (order by x, y) as edge_id, x, y from (
        select distinct floor(st_x(p) / 50) + dx as x, floor(st_y(p) / 50) + dy as y
        from held_back as h, st_transform(h.geom, 32618) as p,
            generate_series(-3, 3) as dx, generate_series(-3, 3) as dy
        where h.occurred_at >= '2012-01-01 America/New_York') as c
"""
_STUBS = """
    insert into core.road_edges (edge_id, city_id, osm_way_id, source, target, highway,
        walkable_direction, length_m, is_connected, geom)
    select c.edge_id, %(city)s, 0, c.edge_id, 0, 'cell', 0, 10, true, st_transform(st_makeline(
        st_setsrid(st_point(50 * c.x + 20, 50 * c.y + 25), 32618),
        st_setsrid(st_point(50 * c.x + 30, 50 * c.y + 25), 32618)), 4326)
    from cells as c;
"""
_LINKS = """
    insert into core.road_links (edge_id, city_id, source, target, walkable_direction, length_m,
        bounds, source_at, target_at)
    select edge_id, city_id, source, target, 0, length_m, box '((0,0),(1,1))', point '(0,0)',
        point '(1,1)'
    from core.road_edges
"""
_EVERYWHERE = """
    update core.crime_coverage set area = st_multi(st_makeenvelope(-78, 38, -76, 40, 4326)),
        area_method = 'given'
"""
_DENSITIES = """
    select l.neighbourhood, l.all_density, l.street_density from core.road_links as l
    order by l.edge_id
"""
_FACTORS = "select all_factors, street_factors from core.risk_factors order by week_hour"
_VIOLENCE = """
    select c.edge_id - 1, h.occurred_at from held_back as h
    inner join core.crime_categories as k using (category)
    cross join lateral st_transform(h.geom, 32618) as p
    inner join cells as c on c.x = floor(st_x(p) / 50) and c.y = floor(st_y(p) / 50)
    where k.is_street_violence and h.occurred_at >= %s and h.occurred_at < %s
"""


@dataclass(frozen=True)
class Score:
    """The score of one quarter's forecast.

    It holds the number of crimes, the information gain in bits per crime, and the predictive
    accuracy index (PAI). `score` defines the last two.
    """

    crimes: int
    bits: float
    pai: float


def score(forecast: Floats, cells: npt.NDArray[np.int64], hours: npt.NDArray[np.int64]) -> Score:
    """Score a forecast against the crimes that occurred.

    `forecast` may be in any unit. It has a row per cell and 48 columns: 24 hours for weekdays and
    24 for weekends. `cells` and `hours` give each crime's row and column.

    Information gain is the mean, over the crimes, of log2(forecast density / uniform density). For
    the predictive accuracy index (PAI, Chainey et al. 2008), take the 5 % of area and time with the
    highest forecast. PAI is the share of the crimes that fall there, divided by 5 %.
    """
    relative = forecast / (forecast @ HOUR_SHARE).mean()
    at_crimes = relative[cells, hours]
    bits = np.log2((1 - UNIFORM) * at_crimes + UNIFORM).mean()
    order = np.argsort(-relative, axis=None, kind="stable")
    area = np.cumsum(np.tile(HOUR_SHARE, len(relative))[order]) / len(relative)
    is_hot = np.zeros(relative.size, bool)
    is_hot[order[area <= AREA]] = True
    hits = is_hot.reshape(relative.shape)[cells, hours].mean()
    return Score(len(cells), float(bits), float(hits / AREA))


def run(connection: psycopg.Connection, conninfo: str) -> list[Result]:
    """Forecast each of eleven quarters from the crimes before it, and score the forecast.

    The reported means weight each quarter by its number of crimes.
    """
    build(connection, conninfo)
    names = ("with hours", "hour-blind")
    scores: dict[str, list[Score]] = {f"{n}{m}": [] for n in names for m in ("", ", trained cells")}
    for start in QUARTERS:
        know_until(connection, start)
        with_hours = forecast(connection)
        # Build the "hour-blind" baseline, which gives a cell the same risk at all hours. The hourly
        # factors average 1 over a week, so a cell's weekly mean is its risk without those factors.
        blind = np.repeat((with_hours @ HOUR_SHARE)[:, None], 48, axis=1)
        rows = connection.execute(_VIOLENCE, [start, start + QUARTER]).fetchall()
        cells = np.array([cell for cell, _ in rows])
        hours = np.array([week_hour(at) for _, at in rows])
        trained = trained_cells(connection)
        number = np.cumsum(trained) - 1
        inside = trained[cells]
        for name, each in zip(names, (with_hours, blind), strict=True):
            scores[name].append(score(each, cells, hours))
            scores[f"{name}, trained cells"].append(
                score(each[trained], number[cells[inside]], hours[inside])
            )
    return report(scores)


def build(connection: psycopg.Connection, conninfo: str) -> None:
    """Create the test city, and move its crimes to the table `held_back`."""
    city_id = one(connection, _CITY)
    import_crimes(connection, conninfo, "Wards", lambda crime: crime["WARD"] in WARDS)
    connection.execute(_CELLS)
    connection.execute(_STUBS, {"city": city_id})
    connection.execute(_LINKS)
    connection.execute("update core.cities set imported_at = now()")
    connection.execute(_EVERYWHERE)
    connection.execute("analyze")


def forecast(connection: psycopg.Connection) -> Floats:
    """Return the risk of each cell in each of the 48 hours, without the product's cap at 1."""
    neighbourhood, everything, street = np.array(connection.execute(_DENSITIES).fetchall()).T
    factors = np.array(connection.execute(_FACTORS).fetchall())
    place = neighbourhood.astype(int) - 1
    return everything[:, None] * factors[:, 0, place].T + street[:, None] * factors[:, 1, place].T


def trained_cells(connection: psycopg.Connection) -> npt.NDArray[np.bool_]:
    """Return a mask of the cells that are populated according to the training data alone.

    Such a cell has a crime from before the forecast quarter in the block of 7 x 7 cells around it.
    """
    rows: list[Any] = connection.execute(
        """
        select c.edge_id - 1 from cells as c where exists (
            select from (
                select floor(st_x(p) / 50) as x, floor(st_y(p) / 50) as y
                from core.crime_data as d, st_transform(d.geom, 32618) as p group by 1, 2) as t
            where abs(t.x - c.x) <= 3 and abs(t.y - c.y) <= 3)
        """
    ).fetchall()
    trained = np.zeros(one(connection, "select count(*) from cells"), bool)
    trained[np.array(rows).ravel()] = True
    return trained


def week_hour(at: datetime) -> int:
    """Return the 0-based `core.week_hour` of a time: 0-23 on weekdays, and 24-47 at weekends."""
    local = at.astimezone(ZONE)
    return local.hour + 24 * (local.weekday() >= 5)


def report(scores: dict[str, list[Score]]) -> list[Result]:
    """Compare our mean scores with those of the baseline that ignores the hour of the day."""
    means = {
        name: np.average([(s.bits, s.pai) for s in each], axis=0, weights=[s.crimes for s in each])
        for name, each in scores.items()
    }
    results = []
    for cells, suffix in (("", ""), (", trained cells", ", cells populated before the quarter")):
        ours, blind = means[f"with hours{cells}"], means[f"hour-blind{cells}"]
        count = len(scores["with hours"])
        crimes = sum(s.crimes for s in scores[f"with hours{cells}"])
        for i, (measure, unit, goal) in enumerate(
            (("information gain", "bit/crime", GOAL_BITS), ("PAI at 5 %", "times", GOAL_PAI))
        ):
            what = f"{measure}, {crimes:,} held-out crimes{suffix}"
            # Apply the goals only to the scores over all populated cells. The goals are the scores
            # of other models, which were measured on those cells.
            least = None if cells else f">= {goal}"
            results.append(Result(what, ours[i], unit, goal=least, rounds=count))
            results.append(
                Result(
                    what,
                    ours[i],
                    unit,
                    f"hour-blind: {blind[i]:.2f}",
                    ours[i] / blind[i],
                    ">= 1",
                    rounds=count,
                )
            )
    return results
