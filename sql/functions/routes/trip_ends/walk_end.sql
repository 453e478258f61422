create or replace function core.walk_end(
    p_city core.cities, p_position geometry, p_is_start boolean,
    p_component integer default null, p_when core.time_window default null,
    p_other_end geometry default null, p_needs core.walker_needs default null,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out gap_m float8, out obstacle text
)
language plpgsql stable parallel safe security invoker
as $$
declare
    v_in constant core.found_way_in := core.way_in(p_city.city_id, p_position);
    v_uses_way_in boolean := v_in.street is not null or v_in.doors is not null;
    v_way record;
    v_other record;
    v_house record;
    v_wall geometry;
    v_street text;
begin
    -- A position just inside a wall, or in a passage, is more likely that of a walker on the way there.
    if v_uses_way_in and p_is_start and v_in.is_place is null then
        v_way := core.nearest_street(p_city, p_position, p_component, p_when, true, true);
        if v_way.distance_m <= 5 and core.metres_apart(p_position, st_pointonsurface(v_in.building)) > 0.2 then
            v_uses_way_in := false;
            gap_m := v_way.distance_m;
        end if;
    end if;
    -- Try the doors, then the street of the address, then the nearest way. gap_m stays null until one of them is found.
    if v_uses_way_in and v_in.doors is not null then
        v_way := core.best_door(p_city, p_position, p_other_end, v_in, p_component, p_when, p_needs);
        gap_m := v_way.distance_m;
        distance_m := st_distance(v_way.at_m, st_transform(p_position, p_city.utm_srid));
    end if;
    if v_uses_way_in and gap_m is null then
        v_way := core.way_to_address(p_city, p_position, v_in.street, p_component, p_when);
        v_uses_way_in := not v_way.needs_gate;
        gap_m := case when v_uses_way_in then v_way.distance_m end;
    end if;
    if gap_m is null then
        v_way := core.nearest_street(p_city, p_position, p_component, p_when, true, true);
        gap_m := v_way.distance_m;
        -- No walk may end on a closed way. A building in closed grounds is reached at their gate, and any other
        -- destination just inside them at their fence.
        if not p_is_start and p_when is not null and core.is_closed_edge(v_way.edge_id, p_when) then
            v_other := core.nearest_street(p_city, p_position, p_component, p_when);
            v_way := core.closed_gate(
                p_city, p_position, v_way.edge_id, p_when, not core.is_closed_edge(v_other.edge_id, p_when));
            distance_m := v_way.distance_m;
            if v_way.edge_id is null then
                v_way := v_other;
                gap_m := v_way.distance_m;
                obstacle := core.barrier_between(p_city.city_id, st_transform(p_position, p_city.utm_srid), v_way.at_m);
            end if;
        -- A courtyard without a way is left through the house around it.
        elsif v_in.surrounding is not null and v_in.building is null
            and not st_intersects(st_makepolygon(st_exteriorring(v_in.surrounding)), st_transform(v_way.at_m, 4326)) then
            v_wall := st_closestpoint(v_in.surrounding, p_position);
        elsif not p_is_start and gap_m > 5 and v_in.building is null and v_in.is_place is null then
            -- A pin that just misses a house means that house.
            v_wall := v_in.near_wall;
            v_street := core.likely_street(p_position, v_way.edge_id, gap_m);
            if v_street is not null then
                v_other := core.front_street(p_city, p_position, v_street, v_way.component, p_when);
                if v_other.distance_m <= gap_m + core.garden_metres() and coalesce(v_other.obstacle, 'fence') = 'fence' then
                    v_way := v_other;
                    v_uses_way_in := true;
                    gap_m := v_way.distance_m;
                end if;
            end if;
        end if;
        if v_wall is not null then
            v_house := core.walk_end(p_city, v_wall, false, p_component, p_when, p_other_end, p_needs);
            if v_house.edge_id is not null then
                edge_id := v_house.edge_id;
                fraction := v_house.fraction;
                component := v_house.component;
                obstacle := v_house.obstacle;
                distance_m := core.link_point(edge_id, fraction) <-> st_transform(p_position, p_city.utm_srid)::point;
                return;
            end if;
        end if;
    end if;
    edge_id := v_way.edge_id;
    fraction := v_way.fraction;
    component := v_way.component;
    distance_m := coalesce(distance_m, gap_m);
    if v_way.obstacle <> 'fence' or v_way.obstacle = 'fence' and (gap_m > core.garden_metres() or not v_uses_way_in) then
        obstacle := v_way.obstacle;
    end if;
end
$$;

comment on function core.walk_end(core.cities, geometry, boolean, integer, core.time_window, geometry, core.walker_needs) is
'Find where a walk from or to a position (EPSG:4326) meets the streets: at the entrance of its core.way_in, or else on the street of its address, or else on the nearest way that no barrier separates from it. distance_m is measured from the position, and gap_m from the chosen door if there is one. p_other_end and p_needs help to choose among doors. obstacle is the kind of a barrier that remains in between, or ''closed'' for a closed door or gate. See core.nearest_street for the other arguments and results.';
grant execute on function core.walk_end(core.cities, geometry, boolean, integer, core.time_window, geometry, core.walker_needs) to saferoute_api;
