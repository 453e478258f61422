create or replace function analytics.crime_classes_of_month(p_month date)
returns table (city text, offence_class text, crimes bigint, is_published boolean, covered_share real, covered_days integer)
language sql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 50
as $$
with counts as materialized (
    select v.* from analytics.crimes_by_class_month as v where v.month = date_trunc('month', p_month::timestamp)::date
)
select c.name, o.offence_class, v.crimes, (v.covered_share > 0) is true, coalesce(v.covered_share, 0), coalesce(v.covered_days, 0)
from core.cities as c
cross join (select distinct k.offence_class from core.crime_categories as k) as o
left join counts as v on v.city = c.name and v.offence_class = o.offence_class
order by c.name, o.offence_class
$$;

comment on function analytics.crime_classes_of_month(date) is
'Returns the rows of crimes_by_class_month for the month that contains the given day. There is a row for every offence class in each city. crimes is null instead of zero if no police force has published that month for the city.';
grant execute on function analytics.crime_classes_of_month(date) to analyst;
