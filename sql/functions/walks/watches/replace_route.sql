create or replace function core.replace_route(
    p_user_id uuid, p_journey_id uuid, p_route text, p_expected_at timestamptz, p_now timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_route is null then
        perform core.fail('SR018', 'route is missing. Send a GeoJSON LineString or an encoded polyline.');
    end if;
    perform core.own_watch(p_user_id, p_journey_id);
    return core.watch_journey(
        p_user_id, p_journey_id, null, p_expected_at, null, null, null, null, p_route, null, p_now, null,
        p_omitted => array['check_in_every', 'silence_after', 'grace', 'battery_floor', 'deviation_m', 'still_after']
            || case when p_expected_at is null then array['expected_at'] end
    );
end
$$;

comment on function core.replace_route(uuid, uuid, text, timestamptz, timestamptz) is
'Replaces the route of a running watch and, unless p_expected_at is null, its arrival time. A deadline that the server chose follows the route.';
grant execute on function core.replace_route(uuid, uuid, text, timestamptz, timestamptz) to saferoute_api;
