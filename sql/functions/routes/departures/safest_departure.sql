create or replace function core.safest_departure(p_wish core.walk_wish, p_hours integer) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_aversions constant float8[] := core.departure_aversions();
    v_trips constant core.trip[] := core.departures(core.first_trip(p_wish), p_wish.stops, core.check_hours(p_hours));
    v_trip core.trip;
    -- The walk that is shortest when nothing is closed is also the shortest at every hour at which it is open.
    v_shortest constant core.found_walk := case when p_wish.max_detour is not null then core.find_walk(v_trips[1], 0, false) end;
    v_found core.found_walk[];
    v_walks core.found_walk[] := '{}';
begin
    foreach v_trip in array v_trips loop
        v_found := core.find_walks(v_trip, v_aversions, p_wish.max_detour, case when core.is_walk_open(v_trip, v_shortest) then v_shortest end);
        v_walks := array_append(
            v_walks, (select f.walk from core.fitting_walks(v_found, v_aversions, p_wish.max_detour) as f));
    end loop;
    if not exists (select from unnest(v_walks) as w where w.edge_ids is not null) then
        perform core.fail_on_argument('SR012', w.detail, w.argument) from core.why_no_walk(v_trips[1]) as w;
    end if;
    return core.format_departures((select c from core.cities as c where c.city_id = v_trips[1].city_id), v_trips, v_walks);
end
$$;

comment on function core.safest_departure(core.walk_wish, integer) is
'Returns the response of api.safest_departure: the requested walk at its departure time and at each of the next hours. Raises SR012 if there is no walk at any of these times.';
grant execute on function core.safest_departure(core.walk_wish, integer) to saferoute_api;
