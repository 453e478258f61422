create or replace function analytics.area_months(p_area_id integer)
returns table (month date, covered_share real, covered_days integer, sources integer, shown text[], hidden text[])
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
rows 36
as $$
with area as materialized (
    select a.geom, c.time_zone
    from core.areas as a inner join core.cities as c on c.city_id = a.city_id
    where a.area_id = p_area_id
),

sources as materialized (select row_number() over () as nth, s.* from area as a cross join lateral core.area_sources(a.geom) as s),

months as materialized (
    select m.first_day::date as month, f.sources, (
        select count(*) from generate_series(p.since + interval '12 hours', p.until, interval '1 day') as d (noon) where f.period @> d.noon
    )::integer as days
    from area as a
    cross join (select d.month::timestamp from analytics.crime_months() as d (month)) as m (first_day)
    cross join lateral (select m.first_day at time zone a.time_zone, (m.first_day + interval '1 month') at time zone a.time_zone) as p (since, until)
    cross join lateral (
        select coalesce(array_agg(s.nth order by s.nth), '{}'), range_agg(s.period) from sources as s
        -- A source may use another time zone than its city, so a few hours of a month do not count.
        where s.period && tstzrange(p.since + interval '15 hours', p.until - interval '15 hours')
    ) as f (sources, period)
),

-- Most months have the same sources, so their overlay is computed once.
combinations as materialized (
    select u.sources, o.size, k.shown, k.hidden
    from (select distinct m.sources from months as m) as u
    cross join lateral (
        select coalesce(st_area(st_union(s.part)), 0), coalesce(array_agg(s.source), '{}') from sources as s where s.nth = any(u.sources)
    ) as o (size, names)
    cross join lateral core.shown_categories(o.names) as k
)

select m.month, round((c.size / st_area(a.geom))::numeric, 2)::real, m.days, cardinality(m.sources), c.shown, c.hidden
from months as m
inner join combinations as c on c.sources = m.sources
cross join area as a
$$;

comment on function analytics.area_months(integer) is
'Returns what is known of an area in each of crime_months, for crimes_by_area_month.';
grant execute on function analytics.area_months(integer) to analyst;
