create or replace function api.my_trackers() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_trackers(core.require_user())
$$;

comment on function api.my_trackers() is
'List your tracker apps, with the time and outcome of each one''s last message.';
alter function api.my_trackers() owner to saferoute_api;
grant execute on function api.my_trackers() to authenticated;
