create or replace function core.retirement_obstacle(p_period core.known_periods) returns text
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when core.qualified_name(p_period.period) is null
        and core.needs_archive(p_period.parent, p_period.lower_bound, p_period.upper_bound)
        then 'it needs an archive'
    when p_period.period <> all(core.prepared_periods())
        and exists (select from core.open_alerts_of_period(p_period.period))
        then 'an open alert needs its positions'
    when core.retention_mistake(p_period.parent) is not null then core.retention_mistake(p_period.parent)
    else (
        select case
            when c.retention is null or p_period.upper_bound > now() - c.retention then 'part_config still keeps it'
            when p_period.upper_bound > ops.believed_now() - c.retention then 'the clock has only just leapt ahead'
        end
        from ops.retention_of(core.partman_config(p_period.parent) ->> 'retention') as c (retention)
    )
end
$$;

comment on function core.retirement_obstacle(core.known_periods) is
'Returns why the transaction that has just detached or dropped this period must not commit, or null if it may.';
