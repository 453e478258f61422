create or replace function core.placeholder_marks(p_load core.crime_loads) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with unused as materialized (
    select h.place::integer, h.heading
    from unnest(p_load.header) with ordinality as h (heading, place)
    where h.place::text not in (select u.value from jsonb_each_text(p_load.columns) as u)
),

written as materialized (
    select u.place, s.fields[u.place] as field, count(*) as crimes
    from core.crime_staging as s cross join unused as u
    -- Skip dates and long numbers, whose many different values are slow to count.
    where length(s.fields[u.place]) = 1 or ltrim(left(s.fields[u.place], 4), '0123456789/.:-') <> ''
    group by u.place, s.fields[u.place]
),

-- A mark is one of few values, or else a frequent one among addresses or remarks.
marks as materialized (
    select w.place, w.field, w.fields, core.placeholder_mark(u.heading, w.field) as mark
    from (
        select
            o.*, count(*) over (partition by o.place) as fields,
            row_number() over (partition by o.place order by o.crimes desc, o.field collate "C") as nth
        from written as o
        where length(o.field) <= 200
    ) as w
    inner join unused as u on w.place = u.place
    where w.nth <= 200
),

points as (
    select
        m.place, s.fields[m.place] as field, count(*) as crimes,
        sum(count(*)) over (partition by m.place, st_x(c.geom), st_y(c.geom)) as point_crimes
    from (select distinct k.place from marks as k where k.mark is not null) as m
    cross join core.crime_staging as s
    inner join core.crime_candidates as c on s.line_number = c.line_number
    where c.action = 'loaded' and exists (select from marks as k where k.mark is not null)
    group by m.place, s.fields[m.place], st_x(c.geom), st_y(c.geom)
),

spread as (
    select
        p.place, p.field, avg(p.crimes) as per_point, sum(p.crimes) / sum(p.point_crimes) as share_of_points,
        (sum(sum(p.crimes)) over w - sum(p.crimes)) / nullif(sum(count(*)) over w - count(*), 0) as others_per_point
    from points as p
    group by p.place, p.field
    window w as (partition by p.place)
)

select coalesce(jsonb_agg(jsonb_build_object('place', m.place, 'field', m.field) order by m.place, m.field), '[]')
from marks as m inner join spread as s on m.place = s.place and m.field = s.field
where m.mark = 'certain' or (
    -- A column with many values names places, and does not grade them.
    (m.mark = 'possible' or (m.mark = 'grade' and m.fields <= 15))
    and s.per_point >= 4 * s.others_per_point and s.share_of_points >= 0.8
)
$$;

comment on function core.placeholder_marks(core.crime_loads) is
'Returns the values by which the staged file marks positions as placeholders, as objects with the column''s number '
'(place) and the value (field). A value that is no certain mark (see core.placeholder_mark) counts if its rows '
'have their points nearly to themselves, and four times as many of them share a point as of the other rows. That also '
'shows whether "yes" or "no" is the mark.';
