create or replace function api.end_journey(
    journey_id uuid, ended_at timestamptz default null, arrived boolean default null, code text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.end_journey(core.require_user(), journey_id, ended_at, arrived, code)
$$;

comment on function api.end_journey(uuid, timestamptz, boolean, text) is
'End a journey. The end time defaults to now, and ending the journey again does not change it. arrived controls whether the people who follow your walk are notified that you have arrived. By default they are notified if your last position is at the destination. If your positions contradict the arrival, they read that you ended the walk. If you have a cancel code, send it as `code` when a watched walk is late or far from its destination. Otherwise your contacts are told that it was ended without the code.';
alter function api.end_journey(uuid, timestamptz, boolean, text) owner to saferoute_api;
grant execute on function api.end_journey(uuid, timestamptz, boolean, text) to authenticated;
