create or replace function core.contact_of_link(p_token text) returns core.contacts
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
begin
    -- The row-level security policies read this setting, so that a caller without an account sees only the contact of
    -- their link.
    perform set_config('request.contact_link', coalesce(encode(sha256(convert_to(p_token, 'UTF8')), 'hex'), ''), true);
    select c.* into v_contact from core.contacts as c where c.contact_id = (select core.linked_contact_id());
    if not found then
        -- Also search the open alerts' snapshots of contacts. A removed contact in a snapshot keeps getting messages,
        -- and so must still be able to opt out.
        select h.contact_id, h.user_id, h.from_name, h.address, h.language, h.state
        into v_contact.contact_id, v_contact.user_id, v_contact.from_name, v_contact.address, v_contact.language, v_contact.state
        from core.alert_recipients as h
        where (select core.shown_link()) = any(h.link_digests)
        limit 1;
    end if;
    if not found then
        perform core.fail('SR054');
    end if;
    return v_contact;
end
$$;

comment on function core.contact_of_link(text) is
'Returns the contact who received the link with this token. It also stores the token''s digest in a transaction-local setting, so that the row-level security policies let the caller read that contact. Raises SR054 if the token is unknown, or if the walker has removed the contact and no alert''s snapshot of contacts still includes them.';
grant execute on function core.contact_of_link(text) to saferoute_api;
