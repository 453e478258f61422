create or replace function core.leave_walker(p_user_id uuid, p_contact_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
begin
    perform core.lock_walker(c.user_id) from core.contacts as c where c.contact_id = p_contact_id and c.contact_user_id = p_user_id;
    select c.* into v_contact from core.contacts as c
    where c.contact_id = p_contact_id and c.contact_user_id = p_user_id
    for update;
    if not found then
        perform core.fail('SR050', format('contact %s', p_contact_id));
    elsif v_contact.state in ('invited', 'accepted') then
        perform core.answer_invitation(
            v_contact, case v_contact.state when 'invited' then 'declined' else 'withdrawn' end, 'account'
        );
    else
        perform ops.record_revocation(
            'contacts', jsonb_build_object('contact_id', v_contact.contact_id, 'user_id', v_contact.user_id), '{state}'
        );
    end if;
end
$$;

comment on function core.leave_walker(uuid, uuid) is
'Lets a signed-in user stop being a walker''s emergency contact, or decline an open invitation. The effect is the same as declining through the invitation link. Raises SR050 if the contact is not connected to this user''s account.';
grant execute on function core.leave_walker(uuid, uuid) to saferoute_api;
