create or replace function core.find_erased(p_user_digest text) returns uuid
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entry core.user_data;
    v_user_id uuid;
begin
    for v_entry in select d.* from core.user_data as d where core.qualified_name(d.relation) is not null order by d.erase_order desc loop
        execute format(
            'select t.%1$I from %2$s as t where core.user_digest(t.%1$I) = $1 limit 1', v_entry.user_column, v_entry.relation
        ) into v_user_id using p_user_digest;
        exit when v_user_id is not null;
    end loop;
    return v_user_id;
end
$$;

comment on function core.find_erased(text) is
'Returns the id of the user with the digest p_user_digest, taken from an erasure receipt, or null if the database has no rows of that user. Use it after restoring a backup that is older than the erasure, to find the user who must be erased again. It scans every table with user data.';
