create or replace function api.my_watch(journey_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_watch(core.require_user(), journey_id)
$$;

comment on function api.my_watch(uuid) is
'Show the current state of a walk''s watch. The response has the state and its reason, the next check-in, the areas and recent events. `is_far` is true if your last position would contradict an arrival now, and `needs_code` if end_journey would now need your cancel code. Once the watch has ended, `told` says what your contacts were told.';
alter function api.my_watch(uuid) owner to saferoute_api;
grant execute on function api.my_watch(uuid) to authenticated;
