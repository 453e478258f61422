create or replace function analytics.city_months(p_city text)
returns table (month date, may_have_crimes boolean, is_in_span boolean, covered_share real, covered_days integer)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 100
as $$
select core.warn_once('hidden', core.hidden_categories_warning(array(select v.source from core.crime_coverage as v)));

with covered as (
    select date_trunc('month', d.day::timestamp) as month, round(avg(d.share)::numeric, 2) as share, count(*) as days
    from core.cities as c cross join lateral core.daily_coverage(c.walkable_bounds, '1900-01-01', '2100-01-01') as d
    where c.name = p_city
    group by 1
),

span as materialized (select s.* from core.crime_spans as s where s.city = p_city)

select
    m.month, m.may_have_crimes, m.month between s.first_month and s.last_month as is_in_span,
    coalesce(v.share, 0) as covered_share, coalesce(v.days, 0) as covered_days
from span as s cross join analytics.calendar() as m left join covered as v on m.month = v.month
$$;

comment on function analytics.city_months(text) is
'Returns the calendar with a city''s coverage, for the monthly views. It warns of hidden categories.';
grant execute on function analytics.city_months(text) to analyst;
