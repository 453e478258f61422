create or replace function core.parts_meet(
    p_city core.cities, p_position geometry, p_component integer, p_other integer, p_gap_m float8
) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_near constant box := box(st_expand(st_transform(p_position, p_city.utm_srid), 300));
begin
    return p_component = p_other or exists (
        select from (
            select core.line_in_metres(e.geom, p_city.utm_srid) as line
            from core.road_links as l inner join core.road_edges as e on e.edge_id = l.edge_id
            where l.city_id = p_city.city_id and l.bounds && v_near and l.component = p_component
            offset 0
        ) as a
        inner join core.road_links as l on l.bounds && box(st_expand(a.line, p_gap_m))
        inner join core.road_edges as e on e.edge_id = l.edge_id
        where l.city_id = p_city.city_id and l.component = p_other
            and st_dwithin(core.line_in_metres(e.geom, p_city.utm_srid), a.line, p_gap_m)
    );
end
$$;

comment on function core.parts_meet(core.cities, geometry, integer, integer, float8) is
'Returns whether two components of a street network come within p_gap_m metres of each other, somewhere within 300 m of a position (EPSG:4326).';
grant execute on function core.parts_meet(core.cities, geometry, integer, integer, float8) to saferoute_api;
