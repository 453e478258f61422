create or replace function routing.plan_departures(p_arguments json) returns jsonb
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_wish constant core.walk_wish := core.wish_of_call(p_arguments);
    v_trip core.trip;
begin
    if v_wish.stops is null then
        return null;
    end if;
    v_trip := core.first_trip(v_wish);
    if v_trip.city_id is distinct from v_trip.to_city_id then
        return null;
    end if;
    return (
        select jsonb_agg(core.engine_question(t, v_wish) order by t.depart_at)
        from unnest(core.departures(v_trip, v_wish.stops, core.check_hours((p_arguments ->> 'hours')::integer))) as t
    );
end
$$;

alter function routing.plan_departures(json) owner to saferoute_api;
comment on function routing.plan_departures(json) is
'Builds the route engine''s requests for a call of api.safest_departure, as an array with one request per departure. Returns null, or raises that call''s error, if the engine cannot be used. The caller must then run api.safest_departure itself.';
grant execute on function routing.plan_departures(json) to authenticator;
