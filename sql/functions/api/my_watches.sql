create or replace function api.my_watches() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_watches(core.require_user())
$$;

comment on function api.my_watches() is
'List your watches that have not ended, newest first, so that any device can continue or end them. Each is like the response of my_watch, without the events.';
alter function api.my_watches() owner to saferoute_api;
grant execute on function api.my_watches() to authenticated;
