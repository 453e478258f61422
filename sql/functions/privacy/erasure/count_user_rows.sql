create or replace function core.count_user_rows(p_table regclass, p_user_column text, variadic p_user_ids uuid[])
returns bigint
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_rows bigint;
begin
    execute format('select count(*) from %s where %I = any($1)', p_table, p_user_column)
    into v_rows using p_user_ids;
    return v_rows;
end
$$;

comment on function core.count_user_rows(regclass, text, uuid[]) is
'Counts the rows of these users in a table by its user column, so it also finds positions that no journey leads to. This is how an erasure is verified, on the primary and on replicas.';
