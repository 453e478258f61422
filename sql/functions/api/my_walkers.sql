create or replace function api.my_walkers() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_walkers(core.require_user())
$$;

comment on function api.my_walkers() is
'List the walkers whose emergency contact you are. A walker appears once you have called connect_contact with the link of their invitation.';
alter function api.my_walkers() owner to saferoute_api;
grant execute on function api.my_walkers() to authenticated;
