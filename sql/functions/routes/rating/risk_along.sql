create or replace function core.risk_along(
    p_city core.cities, p_line geometry, p_at timestamptz, p_speed_mps float8 default null
)
returns table (
    segment integer, from_m float8, to_m float8, risk float8, known_share float8, geom geometry, isolated_legs core.isolated_leg[],
    fast_m float8
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
-- Force index scans, because the cached plan may have been made while the tables were still small.
set enable_seqscan = 'off'
set max_parallel_workers_per_gather = '0'
set jit = 'off'
as $$
declare
    v_samples constant integer := 4;
    v_reach_m constant float8 := 30;
    -- Most lines follow the streets. A link that is this close is the nearest of all, so the others need no projection.
    v_close_m constant float8 := 2;
    -- Hold the risk factors in a variable, because a join would copy those of all neighbourhoods for each sample.
    v_terms constant record := core.risk_terms(p_city.city_id, p_at);
    v_length_m constant float8 := st_length(p_line::geography);
    v_line constant geometry := core.line_in_metres(p_line, p_city.utm_srid);
    v_lamps_off constant text[] := core.lamps_off(array[p_city.city_id], p_at, core.walk_duration(v_length_m, p_speed_mps));
begin
    return query
    with segments as (
        select s.segment, 100.0::float8 * s.segment as from_m, least(100.0::float8 * (s.segment + 1), v_length_m) as to_m
        from generate_series(0, ceil(v_length_m / 100)::integer - 1) as s (segment)
    ),

    samples as materialized (
        select s.segment, s.from_m + k.k * w.length_m as starts_m, w.length_m,
            st_lineinterpolatepoint(v_line, least(1, (s.from_m + (k.k + 0.5) * w.length_m) / v_length_m)) as at
        from segments as s
        cross join lateral (select (s.to_m - s.from_m) / v_samples) as w (length_m)
        cross join generate_series(0, v_samples - 1) as k (k)
    ),

    risks as (
        select
            s.segment, avg(coalesce(n.risk, v_terms.mean_risk)) as risk, avg(coalesce(n.is_known, 0)) as known_share,
            sum(s.length_m * n.is_fast::integer) as fast_m,
            array_agg((
                s.starts_m, s.length_m, s.length_m * coalesce(n.isolation, 1), n.street,
                coalesce(n.isolation_reason, 'away from streets'), st_transform(s.at, 4326)
            )::core.isolated_leg)
            -- A sample away from every way is on open ground and counts as isolated, unless it lies outside the map.
            filter (where coalesce(n.isolation > 0, st_intersects(p_city.walkable_bounds, st_transform(s.at, 4326)))) as isolated_legs
        from samples as s
        left join lateral (
            select
                core.assumed_risk(l, v_terms.all_factors, v_terms.street_factors, v_terms.mean_risk) as risk,
                core.street_name(coalesce(e.name, e.sidewalk_of), e.highway) as street, g.isolation, g.isolation_reason,
                (l.all_density is not null)::integer as is_known, l.is_fast
            -- Without "+ 0", the planner would search for the link once for each of the two tables.
            from core.road_links as l inner join core.road_edges as e on e.edge_id = l.edge_id + 0
            cross join lateral core.lighting(e, v_lamps_off) as g
            where l.edge_id = coalesce(
                (select c.edge_id from core.nearest_link(p_city.city_id, p_city.utm_srid, s.at, v_close_m) as c where c.distance_m < v_close_m),
                (select c.edge_id from core.nearest_link(p_city.city_id, p_city.utm_srid, s.at, v_reach_m) as c))
            limit 1
        ) as n on true
        group by s.segment
    )

    select s.segment, s.from_m, s.to_m, r.risk, r.known_share::float8,
        st_transform(st_linesubstring(v_line, s.from_m / v_length_m, least(1, s.to_m / v_length_m)), 4326), r.isolated_legs, r.fast_m
    from segments as s inner join risks as r on r.segment = s.segment
    order by s.segment;
end
$$;

comment on function core.risk_along(core.cities, geometry, timestamptz, float8) is
'Returns the risk at p_at along any line (EPSG:4326), in pieces of 100 m (the last one is shorter). Each piece is sampled four times. A sample takes the risk (core.assumed_risk) and the isolation of the nearest road link within about 30 m. If there is no such link, it takes the city''s mean risk, and counts as isolated if it lies within the map.';
grant execute on function core.risk_along(core.cities, geometry, timestamptz, float8) to saferoute_api, saferoute_tasks;
