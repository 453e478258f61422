create or replace function core.replace_route(
    p_user_id uuid, p_journey_id uuid, p_route text, p_expected_at timestamptz, p_now timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
begin
    if p_route is null then
        perform core.fail('SR018', 'route is missing. Send a GeoJSON LineString or an encoded polyline.');
    end if;
    v_watch := core.own_watch(p_user_id, p_journey_id);
    return core.watch_journey(
        p_user_id, p_journey_id, null, coalesce(p_expected_at, v_watch.expected_at), v_watch.check_in_every, v_watch.silence_after,
        v_watch.grace, v_watch.battery_floor, p_route, case when v_watch.route is null then 100 else v_watch.deviation_m end,
        p_now, v_watch.tell_arrival, v_watch.still_after, v_watch.stated_pace_mps
    );
end
$$;

comment on function core.replace_route(uuid, uuid, text, timestamptz, timestamptz) is
'Replaces the route of a running watch and, unless p_expected_at is null, its arrival time. Other settings stay unchanged.';
grant execute on function core.replace_route(uuid, uuid, text, timestamptz, timestamptz) to saferoute_api;
