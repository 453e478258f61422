create or replace function api.my_shares(journey_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_shares(core.require_user(), journey_id)
$$;

comment on function api.my_shares(uuid) is
'List the links to a walk, newest first. Each says how precise it is, when it ends, and whether it still works.';
alter function api.my_shares(uuid) owner to saferoute_api;
grant execute on function api.my_shares(uuid) to authenticated;
