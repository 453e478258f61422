create or replace function routing.plan_walks(p_arguments json) returns jsonb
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
        from_lon float8, from_lat float8, to_lon float8, to_lat float8, depart_at timestamptz, aversions float8[],
        max_detour float8, via json, avoid text[], guidance json, walking_speed_mps float8, step_free boolean,
        keep_away json);
    v_wish := core.checked_route_request(
        core.position(v_asked.from_lon, v_asked.from_lat), core.position(v_asked.to_lon, v_asked.to_lat),
        v_asked.via, v_asked.depart_at, v_asked.aversions, v_asked.max_detour, v_asked.avoid,
        core.checked_needs(v_asked.walking_speed_mps, v_asked.step_free, v_asked.keep_away));
    v_trip := core.first_trip(v_wish);
    -- Leave a trip between two cities to api.safe_routes, because the engine searches within one city only.
    if v_trip.city_id is distinct from v_trip.to_city_id then
        return null;
    end if;
    return core.engine_question(v_trip, v_wish.aversions, v_wish.max_detour)
        || jsonb_build_object('guidance', core.guidance_options(v_asked.guidance, v_wish.stops));
end
$$;

alter function routing.plan_walks(json) owner to saferoute_api;
comment on function routing.plan_walks(json) is
'Build the route engine''s request for a call of api.safe_routes with these arguments. Returns null, or raises that call''s error, if the engine cannot be used. The caller must then run api.safe_routes itself.';
grant execute on function routing.plan_walks(json) to authenticator, saferoute_tasks;
