create or replace function core.remove_contact(p_user_id uuid, p_contact_id uuid, p_code text default null) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.hold_contacts(p_user_id);
    -- With a code, the call also completes an earlier removal that an unsettled alert has held back. Such a contact is no
    -- longer in core.contacts, and the response must not depend on which code it was.
    if p_code is null or exists (select from core.contacts as c where c.contact_id = p_contact_id and c.user_id = p_user_id)
        or not exists (select from core.shown_unsettled_alerts as a where a.user_id = p_user_id and not a.is_drill)
    then
        perform core.record_consent(core.own_contact(p_user_id, p_contact_id), 'removed', null);
        delete from core.contacts as c where c.contact_id = p_contact_id;
    end if;
    if p_contact_id is not null then
        perform core.release_contact(p_user_id, p_contact_id, p_code);
    end if;
    perform ops.review_alerts(p_user_id);
end
$$;

comment on function core.remove_contact(uuid, uuid, text) is
'Deletes a contact with its name, address, links and invitation code. Its rows in core.contact_consents remain for three years. p_code is the walker''s cancel code, which is needed for the change to apply to open alerts (see core.hold_contacts).';
grant execute on function core.remove_contact(uuid, uuid, text) to saferoute_api;
