create or replace function core.note_periods(p_parent regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
begin
    with dropped as (
        delete from core.known_periods as k
        where k.parent = p_parent and not exists (select from pg_catalog.pg_class as c where c.oid = k.period)
        returning k.lower_bound
    )

    insert into core.incomplete_crime_months (lower_bound)
    select d.lower_bound from dropped as d where p_parent = 'core.crime_data'::regclass
    on conflict do nothing;
    -- Keep the entry of a detached time partition until its table is dropped, even if another table has since been
    -- attached for the same time range.
    insert into core.known_periods as k (parent, lower_bound, upper_bound, period)
    select p_parent, p.lower_bound, p.upper_bound, p.period from core.periods(p_parent) as p
    on conflict (parent, lower_bound) do update
    set upper_bound = excluded.upper_bound, period = excluded.period
    where (k.upper_bound, k.period) is distinct from (excluded.upper_bound, excluded.period)
        and exists (select from pg_catalog.pg_inherits as i where i.inhrelid = k.period);
end
$$;

comment on function core.note_periods(regclass) is
'Updates core.known_periods. It records every attached time partition, even if another tool created it, and removes the entries of dropped tables.';
