create or replace function api.my_contacts() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_contacts(core.require_user())
$$;

comment on function api.my_contacts() is
'List your emergency contacts in the order in which they are alerted. Only contacts in the state accepted are alerted. The other states are invited, declined and withdrawn.';
alter function api.my_contacts() owner to saferoute_api;
grant execute on function api.my_contacts() to authenticated;
