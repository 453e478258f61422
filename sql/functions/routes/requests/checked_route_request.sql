create or replace function core.checked_route_request(
    p_from geometry, p_to geometry, p_via json, p_depart_at timestamptz, p_aversions float8[], p_max_detour float8, p_avoid text[],
    p_needs core.walker_needs
) returns core.walk_wish
language plpgsql stable parallel safe security invoker
as $$
declare
    v_most_avoided constant integer := 20;
    v_wish core.walk_wish;
begin
    v_wish.stops := p_from || core.read_via(p_via) || p_to;
    v_wish.depart_at := coalesce(p_depart_at, now());
    v_wish.aversions := coalesce(p_aversions, core.usual_aversions());
    v_wish.has_usual_aversions := p_aversions is null;
    -- Apply the default detour limit only with the default aversions. A caller who passes aversions gets exactly the
    -- walks for those aversions.
    v_wish.max_detour := coalesce(p_max_detour, case when p_aversions is null then core.usual_detour() end);
    v_wish.avoid := coalesce(p_avoid, '{}');
    v_wish.needs := p_needs;
    if not coalesce(v_wish.max_detour, 0) between 0 and 10 then
        perform core.fail('SR018', format('max_detour must be a number from 0 to 10, not %s.', p_max_detour));
    end if;
    if cardinality(v_wish.avoid) > v_most_avoided or array_position(v_wish.avoid, null) is not null then
        perform core.fail('SR018', format('avoid: send the names of at most %s streets', v_most_avoided));
    end if;
    perform core.check_trip(v_wish.stops, v_wish.depart_at, v_wish.aversions);
    return v_wish;
end
$$;

comment on function core.checked_route_request(
    geometry, geometry, json, timestamptz, float8[], float8, text[], core.walker_needs
) is
'Validate the arguments of api.safe_routes and replace nulls with the defaults. Raises the errors of core.check_trip, SR171 for an invalid via, and SR018 for other invalid arguments.';
grant execute on function core.checked_route_request(
    geometry, geometry, json, timestamptz, float8[], float8, text[], core.walker_needs
) to saferoute_api;
