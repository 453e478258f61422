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
    v_component integer;
    v_usual record;
    v_end record;
begin
    -- Few destinations have a closure nearby, and the others need no second look.
    perform from core.road_links as l
    cross join lateral core.layer_closures(l.edge_id, p_when) as c
    where l.bounds && core.box_around(circle(v_at, p_trip.to_distance_m + c_as_near_m))
    limit 1;
    if not found then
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
    -- A walker inside the closure is not led out of it to a place that is farther from her destination than she is.
    if v_end.edge_id is null
        or v_end.distance_m >= core.metres_apart(p_wish.stops[v_last - 1], v_to)
        and core.shared_closures(p_trip.edge_ids[v_last - 1], v_usual.edge_id, p_when) <> '{}' then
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
