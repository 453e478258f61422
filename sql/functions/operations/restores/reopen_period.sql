create or replace function core.reopen_period(p_parent regclass, p_lower timestamptz, p_prefixes text[])
returns regclass
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name constant text := core.period_name(p_parent, p_lower);
    v_period regclass;
begin
    perform pg_advisory_xact_lock(p_parent::oid::integer, 0);
    perform core.note_periods(p_parent);
    select p.period into v_period from core.periods(p_parent) as p where p.lower_bound = p_lower;
    if v_period is null then
        v_period := core.build_period(p_parent, p_lower, v_name, p_prefixes);
        perform core.attach_period(p_parent, p_lower, v_period);
    elsif exists (select from pg_catalog.pg_partitioned_table as t where t.partrelid = v_period and t.partdefid = 0)
    then
        execute format(
            'alter table %s attach partition %s default',
            v_period, core.create_partition(p_parent, v_period, v_name || '_default')
        );
    end if;
    return v_period;
end
$$;

comment on function core.reopen_period(regclass, timestamptz, text[]) is
'Returns the period that begins at p_lower, after recreating it with leaves for p_prefixes, or its default leaf, if '
'that was dropped. Unlike core.make_period, it keeps the caller''s lock timeout and moves no rows.';
