create or replace function core.days_to_publish(p_times tstzmultirange, p_time_zone text) returns setof tsmultirange
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
rows 12
as $$
with coarsest as (
    select case when bool_or(l.time_unit = 'month') then 'month' else 'day' end as unit
    from core.crime_precision as r inner join core.precision_levels as l on r.level = l.level
)

select range_agg(tsrange(d.first_day, d.first_day + ('1 ' || c.unit)::interval))
from coarsest as c
cross join unnest(p_times) as t (times)
cross join generate_series(
    date_trunc(c.unit, lower(t.times) at time zone p_time_zone),
    (upper(t.times) - interval '1 microsecond') at time zone p_time_zone,
    ('1 ' || c.unit)::interval
) as d (first_day)
group by date_trunc('month', d.first_day)
order by date_trunc('month', d.first_day)
$$;

comment on function core.days_to_publish(tstzmultirange, text) is
'Widens times to whole local days, or to whole months if a rule shows only the month, so that coarsening moves no '
'crime into them or out of them. Returns one row for each month.';
