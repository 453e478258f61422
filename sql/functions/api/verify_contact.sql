create or replace function api.verify_contact(contact_id uuid, code text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.verify_contact(core.require_user(), contact_id, code)
$$;

comment on function api.verify_contact(uuid, text) is
'Confirm a contact''s consent with the code from their invitation, which they read out to you. Five wrong attempts invalidate the code, and resend_contact_invitation sends a new one.';
alter function api.verify_contact(uuid, text) owner to saferoute_api;
grant execute on function api.verify_contact(uuid, text) to authenticated;
