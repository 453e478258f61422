create or replace function api.watch_journey(
    journey_id uuid,
    expected_at timestamptz default null,
    check_in_every interval default null,
    silence_after interval default '10 minutes',
    route text default null,
    deviation_m real default 100,
    battery_floor real default 15,
    grace interval default '5 minutes',
    starts_at timestamptz default null,
    tell_arrival boolean default false,
    still_after interval default null,
    walking_speed_mps float8 default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.watch_journey(
    core.require_user(), journey_id, starts_at, expected_at, check_in_every, silence_after, grace, battery_floor, route,
    deviation_m, clock_timestamp(), tell_arrival, still_after, core.checked_speed(walking_speed_mps)
)
$$;

comment on function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) is
'Watch a walk, and alert your contacts if something goes wrong. Six arguments set the checks: expected_at (when you should arrive), check_in_every (how often you must check in), silence_after (how long your phone may send no position), still_after (how long you may stay in one place), deviation_m (how far you may stray from route, which is GeoJSON or an encoded polyline) and battery_floor (the lowest battery level, in per cent). null turns a check off, and an omitted argument gets its default. If a check fails, you get a warning, and a second one after the period `grace`. Your contacts are alerted after one more such period. With tell_arrival, your contacts also get a message when you arrive. walking_speed_mps (0.3 to 2.5) is your usual pace, for the estimate of your arrival. would_tell in the response lists who would be alerted. If expected_at has already passed, you get the first warning at once. Send an Idempotency-Key, or a late repeat undoes your later changes.';
alter function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) owner to saferoute_api;
grant execute on function api.watch_journey(
    uuid, timestamptz, interval, interval, text, real, real, interval, timestamptz, boolean, interval, float8
) to authenticated;
