create or replace function core.remove_contact(p_user_id uuid, p_contact_id uuid, p_code text default null) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_follows uuid [] := core.hold_contacts(p_user_id, p_code);
begin
    delete from core.held_contacts as h where h.alert_id = any(v_follows) and h.contact_id = p_contact_id;
    -- Stop here if the contact existed only in an alert's snapshot. That is the case if it was removed earlier without
    -- the cancel code.
    if found and not exists (select from core.contacts as c where c.contact_id = p_contact_id) then
        return;
    end if;
    perform core.record_consent(core.own_contact(p_user_id, p_contact_id), 'removed', null);
    delete from core.contacts as c where c.contact_id = p_contact_id;
end
$$;

comment on function core.remove_contact(uuid, uuid, text) is
'Deletes a contact with its name, address, links and invitation code. Its rows in core.contact_consents remain for three years. p_code is the walker''s cancel code, which is needed for the change to apply to open alerts (see core.hold_contacts).';
revoke all on function core.remove_contact(uuid, uuid, text) from public;
grant execute on function core.remove_contact(uuid, uuid, text) to saferoute_api;
