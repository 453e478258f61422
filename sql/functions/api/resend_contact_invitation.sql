create or replace function api.resend_contact_invitation(contact_id uuid) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.resend_contact_invitation(core.require_user(), contact_id)
$$;

comment on function api.resend_contact_invitation(uuid) is
'Resend the invitation to a contact who has not accepted. You can do this three times in 30 days. A contact who declined can be asked once more, after 30 days.';
alter function api.resend_contact_invitation(uuid) owner to saferoute_api;
grant execute on function api.resend_contact_invitation(uuid) to authenticated;
