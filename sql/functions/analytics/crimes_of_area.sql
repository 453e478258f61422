create or replace function analytics.crimes_of_area(p_area_id integer, p_month date) returns table (category text, crimes bigint)
language plpgsql stable strict parallel safe security definer
set search_path = core, public, pg_temp
rows 22
as $$
begin
    return query
    select k.category, coalesce(n.crimes, 0)
    from core.crime_categories as k
    left join (
        select p.category, count(*) as crimes
        from core.areas as a
        inner join core.cities as z on z.city_id = a.city_id
        inner join core.cities as c on core.public_reach(c) && a.geom
        cross join date_trunc('month', p_month::timestamp) as m (first_day)
        cross join lateral core.public_crimes(
            c, a.geom, m.first_day at time zone z.time_zone, (m.first_day + interval '1 month') at time zone z.time_zone
        ) as p
        where a.area_id = p_area_id
        group by p.category
    ) as n on n.category = k.category
    where k.category not like '%reported by people';
end
$$;

comment on function analytics.crimes_of_area(integer, date) is
'Counts the rows of the view crimes in an area, by category, in the month that contains the given day. It does not say whether a zero means no data.';
grant execute on function analytics.crimes_of_area(integer, date) to analyst;
