create or replace function core.edges_into(
    p_city_ids integer[], p_utm_srid integer, p_circles circle[]
) returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    return array(
        select distinct l.edge_id
        from unnest(p_circles) as c (area)
        cross join lateral core.rim_boxes(c.area) as r (bounds)
        inner join core.road_links as l on l.bounds && r.bounds
        where l.city_id + 0 = any(p_city_ids) and case
            when l.source_at <@ c.area then not l.target_at <@ c.area
            when l.target_at <@ c.area then true
            when (l.bounds <-> center(c.area)) <= radius(c.area) then (
                select st_distance(st_setsrid(core.line_in_metres(e.geom, p_utm_srid), 0), center(c.area)::geometry)
                from core.road_edges as e
                where e.edge_id = l.edge_id
            ) <= radius(c.area)
        end
    );
end
$$;

comment on function core.edges_into(integer[], integer, circle[]) is
'Returns the edges that lead into or through these circles (metres of the UTM zone). Without them, no walk reaches '
'the far more numerous edges inside.';
grant execute on function core.edges_into(integer[], integer, circle[]) to saferoute_api;
