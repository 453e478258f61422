create or replace function api.my_places() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_places(core.require_user())
$$;

comment on function api.my_places() is
'List your saved places, oldest first.';
alter function api.my_places() owner to saferoute_api;
grant execute on function api.my_places() to authenticated;
