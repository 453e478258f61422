create or replace function core.trip_ends(
    p_city core.cities,
    p_to_city core.cities,
    p_from geometry,
    p_to geometry,
    p_when core.time_window,
    p_needs core.walker_needs,
    out from_edge bigint,
    out from_fraction float8,
    out from_distance_m float8,
    out to_edge bigint,
    out to_fraction float8,
    out to_distance_m float8,
    out from_obstacle text,
    out to_obstacle text
)
language plpgsql stable parallel safe security invoker
as $$
declare
    -- A walker may cross a gap of this width between unconnected parts (components) of the street network. Such a gap
    -- is a kerb, a gate or a passage through a house, whereas a wider one is water, rails or a building site. In Porto,
    -- Washington and Monaco, 87 % of the components come this close to the largest one.
    v_gap_m constant float8 := 30;
    v_nearest_from constant record := core.walk_end(p_city, p_from, true, null, p_when, p_to, p_needs);
    v_nearest_to constant record := core.walk_end(p_to_city, p_to, false, null, p_when, p_from, p_needs);
    v_from record := v_nearest_from;
    v_to record := v_nearest_to;
    v_start record;
    v_finish record;
    v_component integer;
    v_off_street_m float8;
    v_least_m float8 := 'infinity';
begin
    if v_from.edge_id is null or v_to.edge_id is null then
        perform core.fail('SR011', st_astext(case when v_from.edge_id is null then p_from else p_to end));
    end if;
    if v_from.component <> 1 or v_to.component <> 1 then
        foreach v_component in array
            case when p_to_city.city_id = p_city.city_id then array[1, v_from.component, v_to.component] else '{1}' end loop
            v_start := core.walk_end(p_city, p_from, true, v_component, p_when, p_to, p_needs);
            -- A walker is not moved into the unconnected grounds of her destination. Her walk ends outside them.
            continue when v_component <> 1 and v_start.gap_m > v_nearest_from.gap_m + v_gap_m;
            v_finish := core.walk_end(p_to_city, p_to, false, v_component, p_when, p_from, p_needs);
            v_off_street_m := v_start.gap_m + v_finish.gap_m + case when v_component = 1 then 0 else v_gap_m end;
            if v_off_street_m < v_least_m then
                v_least_m := v_off_street_m;
                v_from := v_start;
                v_to := v_finish;
            end if;
        end loop;
        if v_from.component <> v_to.component
            or v_from.gap_m > v_nearest_from.gap_m + v_gap_m
            and not core.parts_meet(p_city, p_from, v_nearest_from.component, v_from.component, v_gap_m)
            or v_to.gap_m > v_nearest_to.gap_m + v_gap_m
            and not core.parts_meet(p_to_city, p_to, v_nearest_to.component, v_to.component, v_gap_m) then
            perform core.fail('SR012', concat(
                'On the map, no way joins the streets near one position to those near the other.',
                ' They are connected by ' || case when p_to_city.city_id = p_city.city_id then
                    core.ferry_between(p_city, v_nearest_from.component, v_nearest_to.component)
                end || ': ask for a walk to its pier, and check when it runs.'));
        end if;
    end if;
    from_edge := v_from.edge_id;
    from_fraction := v_from.fraction;
    from_distance_m := v_from.distance_m;
    to_edge := v_to.edge_id;
    to_fraction := v_to.fraction;
    to_distance_m := v_to.distance_m;
    from_obstacle := nullif(v_from.obstacle, 'closed'); -- People who are inside still get out.
    to_obstacle := v_to.obstacle;
end
$$;

comment on function core.trip_ends(core.cities, core.cities, geometry, geometry, core.time_window, core.walker_needs) is
'Snap a route''s start and destination to the streets, with core.walk_end. Within one city, both are snapped to the same connected component of the street network. It is the component with the smallest combined distance to both positions, where the largest component counts as 30 m nearer. Across two cities, each position is snapped to its city''s largest component. A street that is closed during p_when counts as 30 m farther away. Raises SR011 if no street is within 300 m, and SR012 if the walker would have to cross a gap of more than 30 m between components.';
grant execute on function core.trip_ends(core.cities, core.cities, geometry, geometry, core.time_window, core.walker_needs) to saferoute_api;
