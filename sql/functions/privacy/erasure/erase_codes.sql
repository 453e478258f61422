create or replace function core.erase_codes(p_user_id uuid, p_limit bigint)
returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    leaf := 'core.codes'::regclass;
    delete from core.codes as c
    where c.code_id = any(array(
        select o.code_id from core.codes as o
        where o.user_id = p_user_id or o.address = any(array(select core.user_addresses(p_user_id)))
        limit p_limit
    ));
    get diagnostics removed = row_count;
    return next;
end
$$;

comment on function core.erase_codes(uuid, bigint) is
'Deletes up to p_limit one-time codes that a user requested, or that were sent to their account''s phone number or e-mail address.';
