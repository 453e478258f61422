create or replace function core.changed_crime_periods() returns tstzmultirange
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(range_agg(tstzrange(
    coalesce(a.lower_bound, p.lower_bound), coalesce(a.upper_bound, p.upper_bound)
)), '{}')
from core.periods('core.crime_data') as a
full join core.published_periods as p
    on a.period = p.period and a.lower_bound = p.lower_bound and a.upper_bound = p.upper_bound
where a.period is null or p.period is null
$$;

comment on function core.changed_crime_periods() is
'Returns the times of the partitions that have been attached, detached or dropped since core.publish_crimes last ran.';
