create or replace function core.wish_of_call(p_arguments json) returns core.walk_wish
language plpgsql stable parallel safe security invoker
as $$
declare
    v_asked record;
    v_depart_at timestamptz;
    v_wish core.walk_wish;
begin
    select a.* into v_asked
    from json_to_record(p_arguments) as a (
        from_lon float8, from_lat float8, to_lon float8, to_lat float8, depart_at text, aversions float8[],
        max_detour float8, via json, avoid text[], guidance json
    );
    v_depart_at := core.time_of_call(v_asked.depart_at);
    if v_depart_at is not null then
        v_wish := core.checked_route_request(
            core.position(v_asked.from_lon, v_asked.from_lat), core.position(v_asked.to_lon, v_asked.to_lat),
            v_asked.via, v_depart_at, v_asked.aversions, v_asked.max_detour, v_asked.avoid,
            core.needs_of_call(p_arguments));
        v_wish.guidance := core.guidance_options(v_asked.guidance, v_wish.stops);
    end if;
    return v_wish;
end
$$;

comment on function core.wish_of_call(json) is
'Reads a call of api.safe_routes or api.safest_departure whose arguments are one JSON object. Returns null if '
'core.time_of_call does.';
grant execute on function core.wish_of_call(json) to saferoute_api;
