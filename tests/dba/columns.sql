-- Every table gets a generated column, and a column of a type that has no equality.
do $$
declare
    v_table regclass;
begin
    for v_table in
        select oid from pg_class where relnamespace = 'core'::regnamespace and relkind in ('r', 'p') and not relispartition
    loop
        execute format('alter table %s add "DBA''s note" json, add dba_one integer generated always as (1) stored', v_table);
    end loop;
end
$$;
