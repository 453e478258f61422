create or replace function core.coarse_places(p_utm_srid integer) returns table (lon float8, lat float8, crimes bigint)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
with places as materialized (
    select st_x(c.geom) as lon, st_y(c.geom) as lat, count(*) as crimes, count(*) filter (where k.is_street_violence) as violent
    from core.crime_candidates as c inner join core.crime_categories as k on k.category = c.category
    where c.action = 'loaded'
    group by 1, 2
),

-- Some publishers move only the violent crimes, which weigh most in the risk. So these are also judged alone.
parts as not materialized (
    select 'all' as part, p.lon, p.lat, p.crimes from places as p
    union all
    select 'violence', p.lon, p.lat, p.violent from places as p where p.violent > 0
),

totals as materialized (select p.part, count(*) as places, sum(p.crimes) as crimes from parts as p group by p.part),

-- Two decimals of a degree are a grid of about 1 km. Some publishers round only a part of their rows.
rounded as materialized (
    select p.lon, p.lat,
        count(*) over w >= 8 and sum(p.crimes) over w >= greatest(20, t.crimes / 10, least(3 * count(*) over w, t.crimes / 2)) as is_coarse
    from parts as p inner join totals as t on t.part = p.part
    where abs(p.lon * 100 - round(p.lon * 100)) < 0.001 and abs(p.lat * 100 - round(p.lat * 100)) < 0.001
    window w as (partition by p.part)
),

-- These are the points of any other wide grid, or the centres of districts.
lonely as materialized (
    select a.lon, a.lat, count(*) over (partition by a.part) >= 8 and sum(a.crimes) over (partition by a.part) >= 0.9 * a.total as is_coarse
    from (
        select p.*, t.crimes as total,
            st_clusterdbscan(st_transform(st_point(p.lon, p.lat, 4326), p_utm_srid), 400, 2) over (partition by p.part) as neighbours
        from parts as p inner join totals as t on t.part = p.part
        where t.places <= 10000 and t.crimes >= 3 * t.places
    ) as a
    where a.neighbours is null
)

select p.lon, p.lat, p.crimes from places as p
where (p.lon, p.lat) in (select c.lon, c.lat from (table rounded union all table lonely) as c where c.is_coarse)
$$;

comment on function core.coarse_places(integer) is
'Returns the positions in core.crime_candidates that are too coarse to rate streets. These are the ones with two decimals, if half of the rows have such or a tenth pile up on them, and the ones with no other within 400 m, if nine tenths of the rows lie on such. Both shares are taken of all rows, and of the violent ones alone.';
