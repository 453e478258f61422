create or replace function core.dispose_of_period(p_parent regclass, p_period regclass, p_upper timestamptz)
returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_config constant jsonb := core.partman_config(p_parent);
    v_has_expired constant boolean := (p_upper <= now() - ops.retention_of(v_config ->> 'retention')) is true;
    v_table regclass;
begin
    if not (v_has_expired and core.keeps_retired_tables(p_parent)) then
        execute format('drop table %s', p_period);
    elsif v_config ->> 'retention_schema' is not null then
        -- pg_partman moves a period without its leaves.
        foreach v_table in array p_period || array(select l.leaf from core.leaves(p_period) as l) loop
            execute format('alter table %s set schema %I', v_table, v_config ->> 'retention_schema');
        end loop;
    end if;
end
$$;

comment on function core.dispose_of_period(regclass, regclass, timestamptz) is
'Drops a detached period that ends at p_upper, or leaves its table to the DBA if part_config says to keep it.';
