create or replace function api.reorder_contacts(contact_ids uuid[]) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.reorder_contacts(core.require_user(), contact_ids)
$$;

comment on function api.reorder_contacts(uuid[]) is
'Set the order in which your contacts are alerted. contact_ids must list each contact exactly once.';
alter function api.reorder_contacts(uuid[]) owner to saferoute_api;
grant execute on function api.reorder_contacts(uuid[]) to authenticated;
