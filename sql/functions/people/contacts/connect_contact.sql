create or replace function core.connect_contact(p_user_id uuid, p_token text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts := core.contact_of_link(p_token);
begin
    perform core.lock_walker(v_contact.user_id);
    if v_contact.user_id = p_user_id then
        perform core.fail('SR018', 'You cannot be your own emergency contact. The invited person must open the link.');
    end if;
    update core.contacts as c set contact_user_id = p_user_id
    where c.contact_id = (select core.linked_contact_id()) and coalesce(c.contact_user_id, p_user_id) = p_user_id
    returning c.* into v_contact;
    if not found then
        perform core.fail('SR054');
    end if;
    update core.alert_recipients as h set contact_user_id = p_user_id
    where h.contact_id = v_contact.contact_id and h.address = v_contact.address and h.contact_user_id is null;
    return core.invitation_summary(v_contact);
end
$$;

comment on function core.connect_contact(uuid, text) is
'Connects the contact who received this link to the signed-in user''s account. Once they have accepted, they also get alerts in the app. Raises SR054 if the link is not valid or is already connected to another account.';
grant execute on function core.connect_contact(uuid, text) to saferoute_api;
