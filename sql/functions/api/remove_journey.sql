create or replace function api.remove_journey(journey_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.remove_journey(core.require_user(), journey_id)
$$;

comment on function api.remove_journey(uuid) is
'Delete a walk with its positions, its watch, its links, and the reports and exports that contain it. This cannot be undone. Your alerts stay in my_alerts, with the position at which they were raised. If the walk has an open alert, cancel or resolve it first.';
alter function api.remove_journey(uuid) owner to saferoute_api;
grant execute on function api.remove_journey(uuid) to authenticated;
