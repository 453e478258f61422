create or replace function core.missing_crime_periods() returns table (month timestamptz, prefixes text[])
language sql stable security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
select c.month, coalesce(array_agg(distinct r.prefix) filter (where r.prefix is not null), '{}')
from (
    select distinct date_trunc('month', n.occurred_at, 'UTC') as month, n.cell
    from core.crime_candidates as n
    where n.action in ('loaded', 'replaced')
) as c
left join core.regions as r on c.cell >= r.prefix and c.cell < r.prefix || '~'
-- Skip months that already have a partition, because adding a leaf partition for a new region would lock that month's
-- partition. The rows of a new region go into the month's default partition instead.
where not exists (select from core.periods('core.crime_data') as p where p.lower_bound = c.month)
group by c.month
order by c.month
$$;

comment on function core.missing_crime_periods() is
'Lists the monthly partitions that the imported rows need and core.crime_data lacks, however old, each with the regions of its rows.';
