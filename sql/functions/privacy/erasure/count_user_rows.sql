create or replace function core.count_user_rows(p_table regclass, p_user_column text, p_user_id uuid) returns bigint
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_rows bigint;
begin
    execute format('select count(*) from %s where %I = $1', p_table, p_user_column) into v_rows using p_user_id;
    return v_rows;
end
$$;

comment on function core.count_user_rows(regclass, text, uuid) is
'Counts a user''s rows in a table by scanning all of it. This is how an erasure is verified, on the primary and on replicas.';
