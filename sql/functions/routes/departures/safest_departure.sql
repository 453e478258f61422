create or replace function core.safest_departure(p_wish core.walk_wish, p_hours integer) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_trips constant core.trip[] := core.departures(core.first_trip(p_wish), p_wish.stops, core.check_hours(p_hours));
    v_city constant core.cities := (select c from core.cities as c where c.city_id = v_trips[1].city_id);
    v_trip core.trip;
    -- The walk that is shortest when nothing is closed is also the shortest at every hour at which it is open.
    v_shortest constant core.found_walk := case when p_wish.max_detour is not null then core.find_walk(v_trips[1], 0, false) end;
    v_found core.found_walk[];
    v_offer core.walk_offer;
    v_offers core.walk_offer[];
begin
    foreach v_trip in array v_trips loop
        v_found := core.find_walks(v_trip, p_wish.aversions, p_wish.max_detour, case when core.is_walk_open(v_trip, v_shortest) then v_shortest end);
        v_offer := case when v_found <> '{}' then core.choose_walks(v_city, v_trip, p_wish, v_found) end;
        v_offer.trip := coalesce(v_offer.trip, v_trip);
        v_offers := v_offers || v_offer;
    end loop;
    if not exists (select from unnest(v_offers) as o where o.routes <> '{}') then
        perform core.fail_on_argument('SR012', w.detail, w.argument) from core.why_no_walk(v_trips[1]) as w;
    end if;
    return core.format_departures(v_city, v_offers);
end
$$;

comment on function core.safest_departure(core.walk_wish, integer) is
'Returns the response of api.safest_departure: the requested walk at its departure time and at each of the next hours. Raises SR012 if there is no walk at any of these times.';
grant execute on function core.safest_departure(core.walk_wish, integer) to saferoute_api;
