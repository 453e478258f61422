create or replace function core.attach_period(p_parent regclass, p_lower timestamptz, p_table regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_upper timestamptz := coalesce(
        (select k.upper_bound from core.known_periods as k where k.parent = p_parent and k.period = p_table),
        (select p_lower + ('1 ' || s.unit)::interval from core.partition_sets as s where s.parent = p_parent)
    );
    v_schema constant regnamespace := (select c.relnamespace from pg_catalog.pg_class as c where c.oid = p_parent);
    v_moved regclass;
begin
    -- A detached period may be in the retention_schema, but pg_partman looks for attached ones beside their parent.
    for v_moved in
        select c.oid from pg_catalog.pg_class as c
        where c.oid = any(p_table || array(select l.leaf from core.leaves(p_table) as l)) and c.relnamespace <> v_schema
    loop
        execute format('alter table %s set schema %s', v_moved, v_schema);
    end loop;
    perform core.rename_period(p_table, core.period_name(p_parent, p_lower));
    execute format(
        'alter table %s attach partition %s for values from (%L) to (%L)', p_parent, p_table, p_lower, v_upper
    );
    execute format('alter table %s drop constraint if exists period_bounds', p_table);
    insert into core.known_periods as k (parent, lower_bound, upper_bound, period)
    values (p_parent, p_lower, v_upper, p_table)
    on conflict (parent, lower_bound) do update set period = excluded.period
    where not exists (select from pg_catalog.pg_class as c where c.oid = k.period);
end
$$;

comment on function core.attach_period(regclass, timestamptz, regclass) is
'Attaches a standalone table to its parent table as the time partition that begins at p_lower, and gives it the standard name for that time. The table comes from core.build_period or was detached earlier.';
