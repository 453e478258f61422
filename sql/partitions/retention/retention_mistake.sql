create or replace function core.retention_mistake(p_parent regclass) returns text
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_config constant jsonb := core.partman_config(p_parent);
    v_advice constant text := core.retention_advice(
        v_config ->> 'retention', core.qualified_name(p_parent) || ' in partman.part_config'
    );
begin
    if v_config is null then
        return format(
            'pg_partman does not know %1$s, so nothing expires. Run `select core.register_partitions(%1$L)`',
            core.qualified_name(p_parent)
        );
    elsif v_config ->> 'retention' is not null and ops.retention_of(v_config ->> 'retention') is null then
        return v_advice;
    end if;
    return null;
exception when data_exception then
    return v_advice;
end
$$;

comment on function core.retention_mistake(regclass) is
'Returns why pg_partman cannot carry out the retention of a partition set, or null if it can.';
