create or replace function core.disconnect_messenger(p_token text, p_channel text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact constant core.contacts := core.contact_of_link(p_token);
begin
    perform core.lock_walker(v_contact.user_id);
    delete from core.contact_messengers as m where m.contact_id = v_contact.contact_id and m.channel = p_channel;
    perform ops.record_revocation(
        'contact_messengers', jsonb_build_object('contact_id', v_contact.contact_id, 'channel', p_channel, 'user_id', v_contact.user_id)
    );
    return core.invitation_summary(v_contact);
end
$$;

comment on function core.disconnect_messenger(text, text) is
'Forgets the topic or chat of the contact of a link, and returns the invitation.';
grant execute on function core.disconnect_messenger(text, text) to saferoute_api;
