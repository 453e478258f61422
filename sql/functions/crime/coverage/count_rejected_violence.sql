create or replace function core.count_rejected_violence(p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
set enable_nestloop = 'off' -- The statistics lack the imported rows, so the planner may expect one row.
as $$
insert into core.source_violence as v (source, city_id, rejected_by_month)
select m.source, p_load.city_id, jsonb_object_agg(coalesce(to_char(m.month, 'YYYY-MM'), 'unknown'), m.rejected)
from (
    select
        c.source,
        date_trunc('month', c.published_at at time zone 'UTC') as month,
        count(*) filter (where c.action = 'rejected' and k.is_street_violence and o.line_number is null) as rejected
    from core.crime_candidates as c
    inner join core.crime_categories as k on k.category = c.category
    left join core.lines_of_other_places() as o (line_number) on o.line_number = c.line_number
    group by 1, 2
) as m
where exists (select from core.crime_coverage as c where c.source = m.source and c.city_id = p_load.city_id)
group by m.source
on conflict (source, city_id) do update set rejected_by_month = v.rejected_by_month || excluded.rejected_by_month
where not v.rejected_by_month @> excluded.rejected_by_month
$$;

comment on function core.count_rejected_violence(core.crime_loads) is
'Records in core.source_violence how many violent crimes of each month were rejected from the imported file, apart from those of other places. The counts replace those that an earlier file gave for the same months.';
