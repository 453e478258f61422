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

-- PostgreSQL passes a filter on city or month into each branch, as long as no window function or outer join is above.
create or replace view core.monthly_crimes as
select
    p.city,
    p.month,
    st_geohash(p.geom, 5) as cell,
    p.category,
    k.offence_class,
    1::bigint as crimes
from core.analysts_crimes as p
left join core.crime_categories as k on p.category = k.category
union all
select
    c.name as city,
    m.month,
    u.*
from core.cities as c
cross join analytics.crime_months() as m (month)
cross join lateral analytics.unlisted_crimes(c.name, m.month) as u
where
    exists (
        select from core.crime_precision as r
        where r.level = 'hidden'
    )
union all
select
    null as city,
    m.month,
    u.*
from core.queried_months as m
cross join lateral analytics.unlisted_crimes(null, m.month) as u;
comment on view core.monthly_crimes is 'What the monthly views add up: the published crimes, and analytics.unlisted_crimes.';
