create or replace function core.front_street(
    p_city core.cities, p_position geometry, p_street text, p_component integer, p_when core.time_window,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out at_m geometry, out obstacle text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
as $$
declare
    v_at constant geometry := st_transform(p_position, p_city.utm_srid);
    v_reach_m float8;
    v_box geometry;
    v_edge record;
    v_line geometry;
begin
    foreach v_reach_m in array case when p_street is null then '{}' else '{35,200}'::float8[] end loop
        v_box := core.expand_metres(p_position, v_reach_m);
        for v_edge in
            select e.edge_id, e.component, e.level, e.geom from core.road_edges as e
            where e.geom && v_box and p_street in (e.name, e.sidewalk_of) and e.level >= 0
        loop
            continue when v_edge.component <> p_component or v_edge.edge_id / 1000000000 <> p_city.city_id;
            v_line := core.line_in_metres(v_edge.geom, p_city.utm_srid);
            continue when st_distance(v_line, v_at) + 40 * v_edge.level >= v_reach_m;
            continue when p_when is not null and core.is_closed_edge(v_edge.edge_id, p_when);
            edge_id := v_edge.edge_id;
            component := v_edge.component;
            distance_m := st_distance(v_line, v_at);
            fraction := st_linelocatepoint(v_line, v_at);
            at_m := st_closestpoint(v_line, v_at);
            v_reach_m := distance_m + 40 * v_edge.level;
        end loop;
        exit when edge_id is not null;
    end loop;
    if distance_m > 5 then
        obstacle := core.barrier_between(p_city.city_id, v_at, at_m);
    end if;
end
$$;

comment on function core.front_street(core.cities, geometry, text, integer, core.time_window) is
'Like core.nearest_street, but finds the nearest open piece of the street of this name, or of its sidewalks, within 200 m. Barriers do not affect the choice.';
grant execute on function core.front_street(core.cities, geometry, text, integer, core.time_window) to saferoute_api;
