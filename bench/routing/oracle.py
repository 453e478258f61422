"""An independent check of core.find_path, which runs pgRouting's Dijkstra on the whole city."""

from datetime import datetime

import psycopg

# A walk starts and ends partway along a link. So try leaving the first link, and entering the last
# link, at either end. If they are the same link, also try walking straight along it.
_QUERY = """
with link as (
    select l.*, l.length_m * (1 + %(aversion)s * (l.base_penalty::float8 + l.crossing_penalty
        + %(dark)s * (l.night_penalty::float8 + l.quiet_penalty)
        + (1 + 8 * l.crossing_penalty::float8
            + %(dark)s * (l.night_penalty::float8 + l.quiet_penalty)) * core.search_risk(
        l, t.all_factors, t.street_factors, t.mean_risk, core.risk_verdict(l.city_id))))
        + 20000 * (1 + %(aversion)s::float8) * l.is_threshold::integer as cost
    from core.road_links as l cross join core.risk_terms(%(city_id)s, %(at)s) as t
    where l.edge_id in (%(from_edge)s, %(to_edge)s)
),
leave as (
    select a.vertex, a.cost
    from link as l
    cross join lateral (values
        (l.source, l.cost * %(from_fraction)s, -1), (l.target, l.cost * (1 - %(from_fraction)s), 1)
    ) as a (vertex, cost, direction)
    where l.edge_id = %(from_edge)s and (l.walkable_direction in (0, a.direction) or a.cost = 0)
),
arrive as (
    select a.vertex, a.cost
    from link as l
    cross join lateral (values
        (l.source, l.cost * %(to_fraction)s, 1), (l.target, l.cost * (1 - %(to_fraction)s), -1)
    ) as a (vertex, cost, direction)
    where l.edge_id = %(to_edge)s and (l.walkable_direction in (0, a.direction) or a.cost = 0)
),
walks as (
    select leave.cost + arrive.cost + coalesce(between.agg_cost, 0) as cost
    from leave
    cross join arrive
    left join pgr_dijkstraCost(
        format($$
            select l.edge_id as id, l.source, l.target,
                case when l.walkable_direction = -1 then -1 else l.cost end as cost,
                case when l.walkable_direction = 1 then -1 else l.cost end as reverse_cost
            from (
                select l.*, l.length_m * (1 + %%s * (l.base_penalty::float8 + l.crossing_penalty
                    + %%s * (l.night_penalty::float8 + l.quiet_penalty)
                    + (1 + 8 * l.crossing_penalty::float8
                        + %%2$s * (l.night_penalty::float8 + l.quiet_penalty)) * core.search_risk(
                    l, t.all_factors, t.street_factors, t.mean_risk, core.risk_verdict(l.city_id))))
                    + 20000 * (1 + %%s) * l.is_threshold::integer as cost
                from core.road_links as l cross join core.risk_terms(%%s, %%L) as t
                where l.city_id = %%s
            ) as l $$, %(aversion)s, %(dark)s, %(aversion)s, %(city_id)s, %(at)s, %(city_id)s),
        array(select vertex from leave), array(select vertex from arrive)) as between
        on between.start_vid = leave.vertex and between.end_vid = arrive.vertex
    where leave.vertex = arrive.vertex or between.agg_cost is not null
    union all
    select l.cost * abs(%(to_fraction)s - %(from_fraction)s)
    from link as l
    where l.edge_id = %(from_edge)s and l.edge_id = %(to_edge)s
        and l.walkable_direction in (0, sign(%(to_fraction)s - %(from_fraction)s))
)
select min(cost) from walks
"""


def least_cost(
    connection: psycopg.Connection,
    city_id: int,
    start: tuple[int, float],
    end: tuple[int, float],
    at: datetime,
    aversion: float,
    is_dark: bool = False,
) -> float | None:
    """Return the cost of the best walk between two points, or None if there is no walk.

    Each point is an edge id and a fraction along that edge.
    """
    row = connection.execute(
        _QUERY,
        {
            "city_id": city_id,
            "from_edge": start[0],
            "from_fraction": start[1],
            "to_edge": end[0],
            "to_fraction": end[1],
            "at": at,
            "aversion": aversion,
            "dark": int(is_dark),
        },
    ).fetchone()
    return row[0] if row else None
