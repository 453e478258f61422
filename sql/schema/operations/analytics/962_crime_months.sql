create or replace view core.crime_spans as
select
    c.name as city,
    -- A source may use another time zone than its city, so a few hours of a month do not count.
    date_trunc('month', min(lower(v.covered_period) + interval '15 hours') at time zone c.time_zone)::date as first_month,
    date_trunc('month', max(upper(v.covered_period) - interval '15 hours') at time zone c.time_zone)::date as last_month
from core.cities as c
left join core.crime_coverage as v on c.city_id = v.city_id and v.source <> 'people'
group by c.name, c.time_zone;
comment on view core.crime_spans is 'The first and the last month of each city''s crime data, or nulls if it has none.';

create or replace view core.queried_months as
select m.month from analytics.calendar() as m
where analytics.check_month(m.may_have_crimes);
comment on view core.queried_months is 'The months that may have crime data. A query whose filter admits any other month gets a warning.';
