create or replace function api.remove_contact(contact_id uuid, code text default null) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.remove_contact(core.require_user(), contact_id, code)
$$;

comment on function api.remove_contact(uuid, text) is
'Remove an emergency contact. Their name, address and links are deleted. If who_can_see_me says `removal_needs_code`, pass your cancel code in the argument `code`. Otherwise the change does not apply to an alert that is open or can be reopened, which keeps its previous contacts.';
alter function api.remove_contact(uuid, text) owner to saferoute_api;
grant execute on function api.remove_contact(uuid, text) to authenticated;
