create or replace function core.erase_messages(p_user_id uuid, p_limit bigint)
returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    leaf := 'core.outbound_messages'::regclass;
    -- Match by address too, because messages sent before the account existed have no user id. Use `= any(array(...))`
    -- so that both indexes apply: with a million messages it takes 0.2 ms, whereas `in` takes 229 ms.
    delete from core.outbound_messages as m
    where m.message_id = any(array(
        select o.message_id from core.outbound_messages as o
        where o.user_id = p_user_id or o.address = any(array(select core.user_addresses(p_user_id)))
        limit p_limit
    ));
    get diagnostics removed = row_count;
    return next;
end
$$;

comment on function core.erase_messages(uuid, bigint) is
'Deletes up to p_limit messages that a user triggered, or that were sent to their account''s phone number or e-mail address.';
