create or replace function api.check_in(journey_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.check_in(core.require_user(), journey_id, clock_timestamp())
$$;

comment on function api.check_in(uuid) is
'Confirm that you are fine during a watched walk. This clears every warning and restarts the watch''s timers, but it does not end an alert.';
alter function api.check_in(uuid) owner to saferoute_api;
grant execute on function api.check_in(uuid) to authenticated;
