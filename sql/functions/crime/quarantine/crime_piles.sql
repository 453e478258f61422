create or replace function core.crime_piles()
returns table (lon float8, lat float8, category text, crimes bigint, is_placeholder boolean)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
-- Avoid nested loops. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
as $$
with busy as materialized (
    select st_x(c.geom) as lon, st_y(c.geom) as lat, count(*) as crimes
    from core.crime_candidates as c
    where c.action = 'loaded'
    group by 1, 2
    having count(*) >= 10
),
kinds as materialized (
    select c.category, count(*) as crimes, sum(count(*)) over () as file_crimes
    from core.crime_candidates as c
    where c.action = 'loaded'
    group by c.category
),
violence as (
    select sum(k.crimes * c.is_street_violence::integer / k.file_crimes) as share
    from kinds as k inner join core.crime_categories as c on c.category = k.category
),
mix as materialized (
    select b.lon, b.lat, b.crimes as point_crimes, c.category, k.offence_class, k.is_street_violence,
        count(*) as crimes
    from busy as b
    inner join core.crime_candidates as c on st_x(c.geom) = b.lon and st_y(c.geom) = b.lat and c.action = 'loaded'
    inner join core.crime_categories as k on k.category = c.category
    group by b.lon, b.lat, b.crimes, c.category, k.offence_class, k.is_street_violence
),
-- Find violent crimes that were published at a false location to protect the victims: some police forces place a whole
-- category at their police stations. A point is suspect if the category is at least three times as common there as in
-- the whole file. The suspect points are placeholders if together they hold 80 % of the category and at least 20
-- crimes.
masked as (
    select
        m.lon, m.lat, m.category, m.crimes,
        sum(m.crimes) over (partition by m.category) >= greatest(20, 0.8 * k.crimes) as is_placeholder
    from mix as m
    inner join kinds as k on k.category = m.category
    where m.offence_class = 'violence' and m.crimes >= 10 and m.crimes::float8 / m.point_crimes >= 3.0 * k.crimes / k.file_crimes
),
-- Find points with far more crimes than the tenth busiest point, because a geocoder puts every address that it cannot
-- find on one point. If 80 % or more of a point's crimes are property crimes, assume that it is a shop and not a
-- placeholder. A point that is far more violent than the file is a real hot spot too.
towering as (
    select
        m.lon, m.lat, m.point_crimes as crimes,
        -- A placeholder has at least 50 crimes, 2 % of the file, and ten times as many as the tenth busiest point.
        m.point_crimes >= greatest(50, t.file_crimes / 50, 10 * t.tenth)
            and count(*) >= 3
            and sum(m.crimes * m.is_street_violence::integer) / m.point_crimes < 0.25 + (select v.share from violence as v)
            and coalesce(sum(m.crimes) filter (where m.offence_class = 'property'), 0) < 0.8 * m.point_crimes as is_placeholder
    from mix as m
    cross join (
        select
            (select max(k.file_crimes) from kinds as k) as file_crimes,
            coalesce((select b.crimes from busy as b order by b.crimes desc offset 9 limit 1), 5) as tenth
    ) as t
    -- A point that reaches only these lower thresholds is reported as a possible hot spot.
    where m.point_crimes >= greatest(30, t.file_crimes / 100, 5 * t.tenth)
    group by m.lon, m.lat, m.point_crimes, t.file_crimes, t.tenth
),
whole_points as (
    -- If the towering points hold half of the file's rows or more, the publisher may use fixed locations such as
    -- district centres. Their height alone then does not make them placeholders.
    select
        w.lon, w.lat, w.crimes,
        w.is_placeholder and 2 * sum(w.crimes) over () < (select max(k.file_crimes) from kinds as k) as is_placeholder
    from towering as w
    union all
    select g.lon, g.lat, g.crimes, g.is_placeholder from core.grouped_piles() as g where exists (select from busy)
),
judged as materialized (
    select w.lon, w.lat, w.crimes, bool_or(w.is_placeholder) as is_placeholder
    from whole_points as w
    group by w.lon, w.lat, w.crimes
)
select m.lon, m.lat, m.category, m.crimes, true
from masked as m
where m.is_placeholder
union all
select w.lon, w.lat, null, w.crimes, w.is_placeholder
from judged as w
where not exists (select from masked as m where m.is_placeholder and m.lon = w.lon and m.lat = w.lat)
$$;

comment on function core.crime_piles() is
'Returns the points at which core.crime_candidates has suspiciously many crimes ("piles"). A pile consists either of one category or of all categories, in which case category is null. is_placeholder is true if the publisher seems to use the point for crimes whose real location is secret or unknown. Otherwise the point may be a real hot spot.';
