create or replace function core.closed_edges_along(p_city core.cities, p_line geometry, p_when core.time_window)
returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- A line follows a way if it runs beside it for this many metres, and is at most as far from it.
    c_reach_m constant float8 := 5;
    -- The cosine of the widest angle between the two. At a wider one, the line crosses the way.
    c_least_cosine constant float8 := 0.85;
begin
    if not exists (
        select from core.road_closures as c
        where c.city_id = p_city.city_id and c.month = p_when.month and c.feature_id is not null
    ) then
        return '{}';
    end if;
    return array(
        with near as materialized (
            select s.path[1] as nth, s.geom as segment, l.edge_id, l.length_m
            from st_dumpsegments(st_segmentize(core.line_in_metres(p_line, p_city.utm_srid), 200)) as s
            cross join lateral (
                select r.edge_id, r.length_m from core.road_links as r
                where r.bounds && box(st_expand(s.geom, c_reach_m)) and r.city_id + 0 = p_city.city_id
                offset 0 -- noqa: AM09
            ) as l
            where st_length(s.geom) > 0 and exists (select from core.layer_closures(l.edge_id, p_when))
        )

        select n.edge_id
        from near as n
        inner join core.road_edges as e on e.edge_id = n.edge_id
        cross join lateral st_dumpsegments(st_intersection(
            core.line_in_metres(e.geom, p_city.utm_srid), st_buffer(n.segment, c_reach_m, 'endcap=flat'))) as part
        cross join lateral (
            select st_length(n.segment) * abs(
                st_linelocatepoint(n.segment, st_endpoint(part.geom))
                - st_linelocatepoint(n.segment, st_startpoint(part.geom)))
        ) as beside (metres)
        where beside.metres >= c_least_cosine * st_length(part.geom)
        group by n.edge_id, n.length_m
        having sum(beside.metres) >= least(c_reach_m, 0.8 * n.length_m)
        order by min(n.nth), n.edge_id);
end
$$;

comment on function core.closed_edges_along(core.cities, geometry, core.time_window) is
'Returns the ways with core.layer_closures that a line (EPSG:4326) follows, in its order.';
grant execute on function core.closed_edges_along(core.cities, geometry, core.time_window)
to saferoute_api, saferoute_tasks;
