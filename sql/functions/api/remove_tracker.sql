create or replace function api.remove_tracker(tracker_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.remove_tracker(core.require_user(), tracker_id)
$$;

comment on function api.remove_tracker(uuid) is
'Remove a tracker app. Its key stops working at once. If you have a cancel code, an alert that is already open still gets its positions.';
alter function api.remove_tracker(uuid) owner to saferoute_api;
grant execute on function api.remove_tracker(uuid) to authenticated;
