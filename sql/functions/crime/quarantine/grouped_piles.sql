create or replace function core.grouped_piles()
returns table (lon float8, lat float8, crimes bigint, is_placeholder boolean)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with mix as materialized (
    select
        st_x(c.geom) as lon, st_y(c.geom) as lat, c.category, count(*) as crimes,
        (sum(count(*)) over (partition by st_x(c.geom), st_y(c.geom)))::bigint as size,
        sum(count(*)) over (partition by c.category) / sum(count(*)) over () as file_share
    from core.crime_candidates as c
    where c.action = 'loaded'
    group by st_x(c.geom), st_y(c.geom), c.category
),

-- Shops and car parks, where one kind of crime prevails, come in all sizes. They would hide the gap.
sizes as materialized (
    select p.size, sum(p.size) as crimes, count(*) as points
    from (
        select m.size from mix as m
        group by m.lon, m.lat, m.size
        having m.size < 10 or bool_and(m.crimes < m.size * greatest(0.66, m.file_share + 0.25))
    ) as p
    group by p.size
),

splits as (
    select
        s.size,
        sum(o.points) filter (where o.size >= s.size) as piles,
        sum(o.points) filter (where o.size < s.size and 5 * o.size > s.size) as middling,
        sum(o.points) filter (where 5 * o.size <= s.size) as quiet
    from sizes as s cross join sizes as o
    where s.size >= 10
    group by s.size
    having sum(o.crimes) filter (where o.size >= s.size) >= greatest(50, sum(o.crimes) / 50)
),

-- Real hot spots are the top of a slope: many more points have a fifth of their crimes or more. That also holds if
-- positions are snapped to blocks. Placeholders have no such slope below them.
gap as materialized (
    select min(s.size) as size from splits as s
    where s.piles >= greatest(3, s.middling) and s.quiet >= greatest(30, 3 * s.piles)
),

usual as materialized (
    select m.category, sum(m.crimes) / sum(sum(m.crimes)) over () as share
    from mix as m
    where m.size < (select g.size from gap as g)
    group by m.category
),

-- A placeholder gets crimes of every kind, whereas a shop or a bar has its own kinds. Allow three standard deviations
-- for chance.
piled as materialized (
    select m.*, e.share, bool_and(
        m.crimes::numeric / m.size <= e.share + 0.15 + 3 * sqrt(e.share * (1 - e.share) / m.size)
    ) over (partition by m.lon, m.lat) as is_usual
    from mix as m
    left join usual as u on m.category = u.category
    cross join lateral (select coalesce(u.share, 0) as share) as e
    where m.size >= (select g.size from gap as g)
),

-- Together, small piles show a difference that chance would explain in each.
pooled as (
    select greatest(0, sum(p.crimes) / sum(sum(p.crimes)) over () - p.share) as excess
    from piled as p
    where p.is_usual
    group by p.category, p.share
)

select distinct p.lon, p.lat, p.size, p.is_usual and (select sum(o.excess) < 0.3 from pooled as o)
from piled as p
$$;

comment on function core.grouped_piles() is
'Returns the busy points of core.crime_candidates if three or more stand apart from all others, as the points of '
'police stations do. is_placeholder is true for those that have about the same mix of crimes as the rest of the file.';
