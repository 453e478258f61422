create or replace function api.watch_journey(
    journey_id uuid,
    -- Null turns a check off, so these impossible values stand for an omitted argument. They are expressions, because
    -- OpenAPI would publish a constant as a default, and generated clients would then send it.
    expected_at timestamptz default to_timestamp('-infinity'),
    check_in_every interval default make_interval(-1000000),
    silence_after interval default make_interval(-1000000),
    route text default chr(1),
    deviation_m real default -real 'infinity',
    battery_floor real default -real 'infinity',
    grace interval default make_interval(-1000000),
    starts_at timestamptz default null,
    tell_arrival boolean default null,
    still_after interval default make_interval(-1000000),
    walking_speed_mps float8 default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.watch_journey(
    core.require_user(), journey_id, starts_at, expected_at, check_in_every, silence_after, grace, battery_floor, route,
    deviation_m, clock_timestamp(), tell_arrival, still_after, core.checked_speed(walking_speed_mps),
    p_omitted => array_remove(array[
        case expected_at when '-infinity' then 'expected_at' end,
        case check_in_every when '-1000000 years' then 'check_in_every' end,
        case silence_after when '-1000000 years' then 'silence_after' end,
        case route when chr(1) then 'route' end,
        case deviation_m when '-infinity' then 'deviation_m' end,
        case battery_floor when '-infinity' then 'battery_floor' end,
        case grace when '-1000000 years' then 'grace' end,
        case still_after when '-1000000 years' then 'still_after' end
    ], null)
)
$$;

comment on function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) is
'Watch a walk, and alert your contacts if something goes wrong. Six arguments set the checks: expected_at (when you '
'should arrive), check_in_every (how often you must check in), silence_after (how long your phone may send no '
'position; 10 minutes by default), still_after (how long you may stay in one place; 5 minutes if there is a route), '
'deviation_m (how far you may stray from route, which is GeoJSON or an encoded polyline; 100) and battery_floor (the '
'lowest battery level, in per cent; 15). A later call changes only what it names, and null turns a check off. Without '
'expected_at or check_in_every, the server works out the deadline from the route or the destination, at your '
'walking_speed_mps (0.3 to 2.5). A watch that could notice nothing is refused. If a check fails, you get a warning, '
'and a second one after the period `grace` (5 minutes). Your contacts are alerted after one more such period. With '
'tell_arrival, your contacts also get a message when you arrive. would_tell in the response lists who would be '
'alerted. If expected_at has already passed, you get the first warning at once.';
alter function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) owner to saferoute_api;
grant execute on function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) to authenticated;
