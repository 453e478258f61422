create or replace function core.fill_plan()
returns table (parent regclass, period regclass, lower_bound timestamptz, old_leaves regclass[], prefixes text[])
language plpgsql stable security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_default regclass;
    v_expected text [];
begin
    for parent, period, lower_bound, v_default, v_expected in
        select s.parent, p.period, p.lower_bound, d.partdefid::regclass, case when p.upper_bound > now() then core.city_regions(s.parent) end
        from core.partition_sets as s
        cross join lateral core.periods(s.parent) as p
        inner join pg_catalog.pg_partitioned_table as d on d.partrelid = p.period
        where d.partdefid <> 0 and (p.upper_bound > now() or pg_catalog.pg_relation_size(d.partdefid) > 0)
        order by s.parent::text, p.lower_bound
    loop
        execute format(
            'select array_agg(r.prefix order by r.prefix) from core.regions as r
             where (r.prefix = any($2) or exists (select from %s as t where t.cell >= r.prefix and t.cell < r.prefix || ''~''))
                 and not exists (
                     select from core.leaves($1) as l
                     where l.lower_cell < r.prefix || ''~'' and l.upper_cell > r.prefix)',
            v_default
        ) into prefixes using period, v_expected;
        old_leaves := array[v_default];
        if prefixes is not null then
            return next;
        end if;
    end loop;
end
$$;

comment on function core.fill_plan() is
'Returns the time partitions whose default partition holds rows that belong to a region, or would receive the positions of a city (core.city_regions). Each comes with the regions that need their own leaf partition in it.';
