create or replace function analytics.calendar() returns table (month date, may_have_crimes boolean)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
rows 100
as $$
select coalesce(c.month, a.month::date) as first_day, c.month is not null as may_have_crimes
from generate_series(timestamp '1900-01-01', timestamp '2099-12-01', interval '1 month') as a (month)
full join analytics.crime_months() as c (month) on a.month::date = c.month
$$;

comment on function analytics.calendar() is
'Returns every month for which an analyst might ask, and whether it is one of crime_months.';
grant execute on function analytics.calendar() to analyst;
