create or replace function core.was_ever_known(p_user_id uuid) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_table record;
begin
    if exists (select from core.erasures as e where e.user_digest = core.user_digest(p_user_id))
        or exists (select from core.contacts as c where c.contact_user_id = p_user_id)
        or exists (select from core.alert_deliveries as d where d.recipient_id = p_user_id)
    then
        return true;
    end if;
    -- The positions come last, because today's have no index on the user.
    for v_table in
        select t.leaf, t.user_column from core.user_tables() as t
        inner join core.user_data as d on d.relation = t.relation
        order by t.leaf <> t.relation, d.erase_order desc
    loop
        if core.count_user_rows(v_table.leaf, v_table.user_column, p_user_id) > 0 then
            return true;
        end if;
    end loop;
    return false;
end
$$;

comment on function core.was_ever_known(uuid) is
'Returns whether any table has a row of this user, or a receipt says that they were erased. A person who signs in with an OpenID Connect provider has no account, so every table is asked.';
