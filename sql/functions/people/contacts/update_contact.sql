create or replace function core.update_contact(
    p_user_id uuid,
    p_contact_id uuid,
    p_name text,
    p_channel text,
    p_address text,
    p_from_name text,
    p_language text,
    p_code text default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts := core.own_contact(p_user_id, p_contact_id);
    v_new core.contacts := v_contact;
begin
    perform core.hold_contacts(p_user_id);
    v_new.name := core.checked_name('name', coalesce(p_name, v_contact.name), 80);
    v_new.from_name := case when p_from_name is null then v_contact.from_name else core.checked_from_name(p_from_name) end;
    v_new.language := core.checked_language(coalesce(p_language, v_contact.language));
    v_new.channel := coalesce(p_channel, v_contact.channel);
    if p_address is not null or v_new.channel <> v_contact.channel then
        v_new.address := core.contact_address(v_new.channel, coalesce(p_address, v_contact.address));
    end if;
    begin
        update core.contacts as c set
            name = v_new.name,
            from_name = v_new.from_name,
            language = v_new.language,
            channel = v_new.channel,
            address = v_new.address
        where c.contact_id = p_contact_id
        returning c.* into v_new;
    exception when unique_violation then
        perform core.fail('SR052');
    end;
    if (v_new.channel, v_new.address) <> (v_contact.channel, v_contact.address) then
        -- The new address may belong to another person. So record that the consent given from the old address has
        -- ended, delete the links sent there, and invite the new address.
        perform core.record_consent(v_contact, 'removed', null);
        delete from core.contact_links as l where l.contact_id = p_contact_id;
        update core.contacts as c set answered_at = null, contact_user_id = null, blocked_by = null
        where c.contact_id = p_contact_id
        returning c.* into v_new;
        v_new := core.invite_contact(v_new);
        perform ops.report_access(p_user_id, 'new_contact');
    end if;
    perform core.release_contact(p_user_id, p_contact_id, p_code);
    perform ops.review_alerts(p_user_id);
    return core.contact_summary(v_new);
end
$$;

comment on function core.update_contact(uuid, uuid, text, text, text, text, text, text) is
'Updates a contact. A null argument leaves its field unchanged. If the address changes, a new invitation asks for consent again, and the links sent to the old address stop working. Raises the same errors as core.add_contact. p_code is the walker''s cancel code, which is needed for the change to apply to open alerts (see core.hold_contacts).';
grant execute on function core.update_contact(uuid, uuid, text, text, text, text, text, text) to saferoute_api;
