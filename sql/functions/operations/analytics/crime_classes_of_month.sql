create or replace function analytics.crime_classes_of_month(p_month date)
returns table (city text, offence_class text, crimes bigint, is_published boolean, covered_share real, covered_days integer)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 50
as $$
with groups as materialized (
    select g.city, k.offence_class, g.public_crimes, g.hidden_crimes, g.hidden_crimes >= (select analytics.smallest_group()) as is_shown
    from core.crime_groups(p_month, 'month', 5) as g inner join core.crime_categories as k on k.category = g.category
),
-- Groups that are too small to show separately still count in the total, but their sum is rounded down to a multiple of
-- the smallest group size. Otherwise an analyst could subtract the figures of crimes_by_cell_month from the total and
-- learn the size of such a group.
sums as (
    select
        g.city, g.offence_class,
        sum(g.public_crimes)
        + coalesce(sum(g.hidden_crimes) filter (where g.is_shown), 0)
        + coalesce(sum(g.hidden_crimes) filter (where not g.is_shown), 0)::bigint
        / analytics.smallest_group() * analytics.smallest_group() as crimes
    from groups as g
    group by g.city, g.offence_class
),
covered as materialized (
    select c.name, v.covered_share > 0 as is_published, v.covered_share, v.covered_days
    from core.cities as c
    cross join date_trunc('month', p_month::timestamp) as m (first_day)
    cross join lateral core.area_coverage(c.walkable_bounds, m.first_day::date, (m.first_day + interval '1 month')::date) as v
)
select v.name, o.offence_class, core.known_count(s.crimes::bigint, v.is_published), v.is_published, v.covered_share, v.covered_days
from covered as v
cross join (select distinct k.offence_class from core.crime_categories as k) as o
left join sums as s on s.city = v.name and s.offence_class = o.offence_class
order by v.name, o.offence_class
$$;

comment on function analytics.crime_classes_of_month(date) is
'Returns the rows of crimes_by_class_month for the month that contains the given day. There is a row for every offence class in each city. crimes is null instead of zero if no police force has published that month for the city.';
grant execute on function analytics.crime_classes_of_month(date) to analyst;
