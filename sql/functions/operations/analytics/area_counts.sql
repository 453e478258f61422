create or replace function analytics.area_counts(p_area_id integer, p_month date, p_is_covered boolean)
returns table (category text, crimes bigint)
language plpgsql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 23
as $$
begin
    return query
    with counts as (
        select p.category, count(*) as crimes
        from core.areas as a
        inner join core.cities as c on core.public_reach(c) && a.geom
        cross join date_trunc('month', p_month::timestamp) as m (first_day)
        cross join lateral core.public_crimes(
            c, a.geom, m.first_day at time zone c.time_zone, (m.first_day + interval '1 month') at time zone c.time_zone
        ) as p
        -- A crime on the line between two areas counts only for the first.
        where a.area_id = p_area_id and (st_contains(a.geom, p.geom) or not exists (
            select 1 from core.areas as o
            where (o.city_id, o.layer) = (a.city_id, a.layer) and o.area_id < a.area_id and st_touches(o.geom, p.geom)
        ))
        group by p.category
    )

    select k.category, core.known_count(n.crimes, p_is_covered) as crimes
    from core.crime_categories as k left join counts as n on k.category = n.category
    where k.category not like '%reported by people';
end
$$;

comment on function analytics.area_counts(integer, date, boolean) is
'Counts the crimes of an area and a month for crimes_by_area_month, which knows whether they are covered.';
grant execute on function analytics.area_counts(integer, date, boolean) to analyst;
