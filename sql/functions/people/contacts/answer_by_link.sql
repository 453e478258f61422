create or replace function core.answer_by_link(p_token text, p_agrees boolean) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts := core.contact_of_link(p_token);
begin
    perform core.lock_walker(v_contact.user_id);
    if core.linked_contact_id() is null and not p_agrees then
        -- The walker has already removed this contact, who is left only in the snapshots of contacts that open alerts
        -- keep (core.alert_recipients). Record the withdrawal there.
        update core.alert_recipients as h set state = 'withdrawn' where (select core.shown_link()) = any(h.link_digests);
        perform ops.review_alerts(v_contact.user_id);
        v_contact.state := 'withdrawn';
        return core.invitation_summary(v_contact);
    end if;
    select c.* into v_contact from core.contacts as c where c.contact_id = (select core.linked_contact_id()) for update;
    if not found then
        perform core.fail('SR054');
    end if;
    if p_agrees and (v_contact.state <> 'accepted' or v_contact.times_asked > 0) then
        v_contact := core.answer_invitation(v_contact, 'accepted', 'link');
    elsif not p_agrees and v_contact.state in ('invited', 'accepted') then
        v_contact := core.answer_invitation(
            v_contact, case v_contact.state when 'invited' then 'declined' else 'withdrawn' end, 'link'
        );
    elsif not p_agrees then
        perform ops.record_revocation(
            'contacts', jsonb_build_object('contact_id', v_contact.contact_id, 'user_id', v_contact.user_id), '{state}'
        );
    end if;
    return core.invitation_summary(v_contact);
end
$$;

comment on function core.answer_by_link(text, boolean) is
'Records a contact''s yes or no, given through their link without an account. A no always applies, whatever they answered before, and a later yes restores consent. Repeating an answer changes nothing, unless the contact has been asked to confirm since.';
grant execute on function core.answer_by_link(text, boolean) to saferoute_api;
