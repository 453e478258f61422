create or replace function core.way_to_address(
    p_city core.cities, p_position geometry, p_street text, p_component integer, p_when core.time_window,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out at_m geometry, out obstacle text,
    out needs_gate boolean
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_way record := core.front_street(p_city, p_position, p_street, p_component, p_when);
    v_nearest record;
    v_drive geometry;
begin
    needs_gate := false;
    if v_way.distance_m > 50 or v_way.obstacle <> 'fence' or v_way.obstacle = 'fence' and v_way.distance_m > core.garden_metres() then
        v_nearest := core.nearest_street(p_city, p_position, v_way.component, p_when, true, true);
        select e.geom into v_drive from core.road_edges as e where e.edge_id = v_nearest.edge_id and e.privacy = 'way';
        if core.is_closed_edge(v_nearest.edge_id, p_when) then
            needs_gate := v_way.obstacle is not null and v_nearest.obstacle is null;
        elsif v_way.obstacle <> 'fence' and coalesce(v_nearest.obstacle, 'fence') = 'fence' then
            -- A house across water or rails from its street is reached from its own side.
            v_way := v_nearest;
        elsif v_nearest.distance_m <= 25 and st_distance(st_transform(v_drive, p_city.utm_srid), v_way.at_m) <= v_way.distance_m / 3 then
            -- A house far from its street is reached by the private drive that comes from that street.
            v_way := v_nearest;
        end if;
    end if;
    edge_id := v_way.edge_id;
    fraction := v_way.fraction;
    distance_m := v_way.distance_m;
    component := v_way.component;
    at_m := v_way.at_m;
    obstacle := v_way.obstacle;
end
$$;

comment on function core.way_to_address(core.cities, geometry, text, integer, core.time_window) is
'Like core.front_street, but takes the nearest way instead if water or rails cut the house off from its street, or if a private drive leads to it. needs_gate is true if the house lies in closed grounds. The caller must then find their gate (core.closed_gate), because the result is at the fence along their street.';
grant execute on function core.way_to_address(core.cities, geometry, text, integer, core.time_window) to saferoute_api;
