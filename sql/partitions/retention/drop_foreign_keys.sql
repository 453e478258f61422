create or replace function core.drop_foreign_keys(p_table regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_key name;
begin
    for v_key in
        select c.conname from pg_catalog.pg_constraint as c
        where c.conrelid = p_table and c.contype = 'f' and c.conparentid = 0
    loop
        execute format('alter table %s drop constraint %I', p_table, v_key);
    end loop;
end
$$;

comment on function core.drop_foreign_keys(regclass) is
'Drops the foreign keys that DETACH has copied onto a detached time partition. This locks the referenced tables against readers, so it runs as a short step of its own. If the keys remained, dropping or reattaching the partition would take the same lock, and hold it until the end of a longer transaction.';
