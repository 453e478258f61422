create or replace function core.own_contact(p_user_id uuid, p_contact_id uuid) returns core.contacts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
begin
    perform core.lock_walker(p_user_id);
    select c.* into v_contact
    from core.contacts as c
    where c.contact_id = p_contact_id and c.user_id = p_user_id
    for update;
    if not found then
        perform core.fail('SR050', format('contact %s', coalesce(p_contact_id::text, 'null')));
    end if;
    return v_contact;
end
$$;

comment on function core.own_contact(uuid, uuid) is
'Locks and returns one of the user''s own contacts. Raises SR050 if the id is unknown or belongs to another user, without revealing which.';
grant execute on function core.own_contact(uuid, uuid) to saferoute_api;
