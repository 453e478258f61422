create or replace function routing.plan_departures(p_arguments json) returns jsonb
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_asked record;
    v_wish core.walk_wish;
    v_trip core.trip;
begin
    if p_arguments ->> 'depart_at' is not null and not core.has_zone(p_arguments ->> 'depart_at') then
        return null;
    end if;
    select * into v_asked
    from json_to_record(p_arguments) as a (
        from_lon float8, from_lat float8, to_lon float8, to_lat float8, depart_at timestamptz, hours integer, max_detour float8);
    v_wish := core.checked_route_request(
        core.position(v_asked.from_lon, v_asked.from_lat), core.position(v_asked.to_lon, v_asked.to_lat),
        null, v_asked.depart_at, null, v_asked.max_detour, null, core.needs_of_call(p_arguments));
    v_trip := core.first_trip(v_wish);
    if v_trip.city_id is distinct from v_trip.to_city_id then
        return null;
    end if;
    return (
        select jsonb_agg(core.engine_question(t, core.departure_aversions(), v_wish.max_detour) order by t.depart_at)
        from unnest(core.departures(v_trip, v_wish.stops, core.check_hours(v_asked.hours))) as t
    );
end
$$;

alter function routing.plan_departures(json) owner to saferoute_api;
comment on function routing.plan_departures(json) is
'Builds the route engine''s requests for a call of api.safest_departure, as an array with one request per departure. Returns null, or raises that call''s error, if the engine cannot be used. The caller must then run api.safest_departure itself.';
grant execute on function routing.plan_departures(json) to authenticator;
