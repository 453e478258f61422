create or replace function core.with_open_end(
    p_city core.cities, p_trip core.trip, p_wish core.walk_wish, p_when core.time_window
) returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- An open way that is at most this much farther from the door serves it as well as the closed one.
    c_as_near_m constant float8 := 5;
    v_last constant integer := cardinality(p_trip.edge_ids);
    v_to constant geometry := p_wish.stops[v_last];
    v_at constant point := st_transform(v_to, p_city.utm_srid)::point;
    v_from_edge constant bigint := p_trip.edge_ids[v_last - 1];
    v_from_at point;
    v_way_out_m float8;
    v_is_direct boolean;
    v_component integer;
    v_usual record;
    v_end record;
begin
    -- Few destinations have a closure nearby, and the others need no second look.
    if not exists (
        select from core.road_links as l cross join lateral core.layer_closures(l.edge_id, p_when)
        where l.bounds && core.box_around(circle(v_at, p_trip.to_distance_m + c_as_near_m))
    ) then
        return p_trip;
    end if;
    select l.component into v_component from core.road_links as l where l.edge_id = p_trip.edge_ids[v_last];
    v_usual := core.walk_end(p_city, v_to, false, v_component, null, p_wish.stops[1], p_wish.needs);
    if not exists (select from core.layer_closures(v_usual.edge_id, p_when)) then
        return p_trip;
    end if;
    v_end := core.walk_end(p_city, v_to, false, v_component, p_when, p_wish.stops[1], p_wish.needs);
    if v_end.obstacle is null and v_end.gap_m <= v_usual.gap_m + c_as_near_m
        and not core.is_closed_edge(v_end.edge_id, p_when) then
        return p_trip;
    end if;

    v_end := core.closure_mouth(v_usual.edge_id, v_at, p_when);
    v_is_direct := v_end.edge_id is null;
    -- A walker inside the same closure is not led out and round it, unless that leaves her fewer closed metres.
    if not v_is_direct and core.shared_closures(v_from_edge, v_usual.edge_id, p_when) <> '{}' then
        v_from_at := core.link_point(v_from_edge, p_trip.fractions[v_last - 1]);
        v_way_out_m := (core.closure_mouth(v_from_edge, v_from_at, p_when)).distance_m;
        v_is_direct := v_way_out_m is null or v_way_out_m + v_end.distance_m >= (v_from_at <-> v_at) - c_as_near_m;
    end if;
    if v_is_direct then
        v_end := v_usual;
        p_trip.to_obstacle := v_usual.obstacle;
    else
        p_trip.to_obstacle := 'closed';
        p_trip.closed_end_edge := v_usual.edge_id;
    end if;
    p_trip.edge_ids[v_last] := v_end.edge_id;
    p_trip.fractions[v_last] := v_end.fraction;
    p_trip.to_distance_m := v_end.distance_m;
    return p_trip;
end
$$;

comment on function core.with_open_end(core.cities, core.trip, core.walk_wish, core.time_window) is
'If a layer closes the way of a trip''s destination, moves its end to the core.closure_mouth. The nearest open way '
'would often be the alley behind the house. p_city is the city of the destination.';
grant execute on function core.with_open_end(core.cities, core.trip, core.walk_wish, core.time_window)
to saferoute_api;
