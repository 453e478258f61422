create or replace function core.skip_position_statistics(p_table regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_column name;
begin
    for v_column in
        select a.attname from core.position_columns(p_table) as a where a.attstattarget is distinct from 0
    loop
        execute format('alter table only %s alter column %I set statistics 0', p_table, v_column);
    end loop;
end
$$;

comment on function core.skip_position_statistics(regclass) is
'Keeps ANALYZE from sampling people''s positions in one table, because PostGIS shows its statistics to every role. '
'Partitions and copies do not inherit the setting. This blocks neither reads nor writes.';
