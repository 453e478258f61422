create or replace function core.door_street(
    p_city core.cities, p_door geometry, p_street text, p_building geometry, p_component integer, p_when core.time_window,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out at_m geometry, out obstacle text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_building_m constant geometry := st_makevalid(st_transform(p_building, p_city.utm_srid));
    v_way record := core.nearest_street(p_city, p_door, p_component, p_when, true, true, v_building_m);
    v_front record;
    v_door_m geometry;
begin
    if p_when is not null and core.is_closed_edge(v_way.edge_id, p_when) then
        return;
    end if;
    if v_way.distance_m > 3 and p_street is not null then
        v_front := core.front_street(p_city, p_door, p_street, p_component, p_when);
        v_door_m := st_transform(p_door, p_city.utm_srid);
        if v_front.distance_m <= v_way.distance_m + 30 and (coalesce(v_front.obstacle, 'fence') = 'fence' or v_way.obstacle <> 'fence') and (
            not core.leads_through(st_makeline(v_door_m, v_front.at_m), v_building_m)
            or core.leads_through(st_makeline(v_door_m, v_way.at_m), v_building_m)) then
            v_way := v_front;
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

comment on function core.door_street(core.cities, geometry, text, geometry, integer, core.time_window) is
'Like core.nearest_street, but finds the way from which an entrance is reached: one that leads up to it, or else the street of the address if the entrance faces it, or else the nearest way on its side of the building. Returns nulls if that way is closed.';
grant execute on function core.door_street(core.cities, geometry, text, geometry, integer, core.time_window) to saferoute_api;
