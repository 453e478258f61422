create or replace function core.erase_contacts(
    p_user_id uuid, p_limit bigint
) returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    leaf := 'core.contacts'::regclass;
    -- Walkers who have this user as a contact keep the details that they entered. Only the link to the account is
    -- removed.
    update core.contacts as c set contact_user_id = null where c.contact_user_id = p_user_id;
    update core.alert_recipients as h set contact_user_id = null where h.contact_user_id = p_user_id;
    removed := core.erase_rows('core.contacts', 'user_id', p_user_id, p_limit);
    return next;
end
$$;

comment on function core.erase_contacts(uuid, bigint) is
'Deletes up to p_limit of a user''s emergency contacts, and unlinks the user''s account from other walkers'' contacts.';
