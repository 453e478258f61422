create or replace function core.drop_beside(p_table regclass) returns boolean
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_table is null or exists (select from core.partition_archives as a where a.restored_as = p_table) then
        return false;
    end if;
    if exists (select from pg_catalog.pg_class as c where c.oid = p_table) then
        execute format('drop table %s', p_table);
    end if;
    return true;
end
$$;

comment on function core.drop_beside(regclass) is
'Drops a standalone table into which an archive was restored, unless a row of core.partition_archives still refers to that table. Returns true if the table is gone, and false if it is still referred to or p_table is null.';
