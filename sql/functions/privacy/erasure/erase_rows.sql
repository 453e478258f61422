create or replace function core.erase_rows(
    p_table regclass, p_user_column text, p_user_id uuid, p_limit bigint
) returns bigint
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_removed bigint;
begin
    execute format(
        -- A DBA's table may be partitioned, and a ctid is unique only within a partition. IS TRUE keeps the planner from
        -- reading the index a second time.
        'delete from %1$s where ctid = any(array(select ctid from %1$s where %2$I = $1 limit $2)) and (%2$I = $1) is true',
        p_table, p_user_column
    ) using p_user_id, p_limit;
    get diagnostics v_removed = row_count;
    return v_removed;
end
$$;

comment on function core.erase_rows(regclass, text, uuid, bigint) is
'Deletes up to p_limit rows from one table whose p_user_column matches the user. Returns the number deleted.';
