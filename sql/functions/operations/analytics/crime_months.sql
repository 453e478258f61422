create or replace function analytics.crime_months() returns setof date
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
rows 100
as $$
-- Partitions are bounded in UTC, but a city's month begins up to 14 hours earlier or later, so include the adjacent
-- months.
select (p.lower_bound at time zone 'UTC' + n * interval '1 month')::date
from core.published_periods as p
cross join generate_series(-1, 1) as n
union
select m.first_day::date
from core.crime_spans as s cross join generate_series(s.first_month::timestamp, s.last_month, interval '1 month') as m (first_day)
$$;

comment on function analytics.crime_months() is
'Returns the first day of every month that may have crime data. It reads only the list of published partitions and the sources'' periods, not the crimes.';
grant execute on function analytics.crime_months() to analyst;
