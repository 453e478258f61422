create or replace function core.verify_contact(p_user_id uuid, p_contact_id uuid, p_code text) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts := core.own_contact(p_user_id, p_contact_id);
begin
    perform core.refuse_dry_run();
    if v_contact.state = 'accepted' then
        return core.contact_summary(v_contact);
    end if;
    -- Reject a code that has expired or had five wrong attempts. A contact who has declined needs no check here:
    -- declining deletes the stored code, so the comparison below fails.
    if v_contact.code_expires_at <= now() or v_contact.code_tries >= 5 then
        return core.refuse('SR042');
    end if;
    if v_contact.code_digest is distinct from core.code_digest(p_contact_id, p_code) then
        update core.contacts as c set code_tries = c.code_tries + 1 where c.contact_id = p_contact_id;
        perform set_config('response.is_counted', 'on', true);
        return core.refuse('SR042');
    end if;
    return core.contact_summary(core.answer_invitation(v_contact, 'accepted', 'code'));
end
$$;

comment on function core.verify_contact(uuid, uuid, text) is
'Records a contact''s consent when the walker enters the code that the contact has read out to them. Returns the refusal SR042 if the code is wrong or older than a week, or if the contact has declined. Wrong codes are counted, and five of them invalidate the code.';
grant execute on function core.verify_contact(uuid, uuid, text) to saferoute_api;
