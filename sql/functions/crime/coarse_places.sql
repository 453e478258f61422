create or replace function core.coarse_places(p_utm_srid integer) returns table (lon float8, lat float8, crimes bigint)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
with places as materialized (
    select st_x(c.geom) as lon, st_y(c.geom) as lat, count(*) as crimes
    from core.crime_candidates as c
    where c.action = 'loaded'
    group by 1, 2
),

totals as materialized (select count(*) as places, sum(p.crimes) as crimes from places as p),

-- Two decimals of a degree are a grid of about 1 km. Some publishers round only a part of their rows.
rounded as materialized (
    select p.* from places as p
    where abs(p.lon * 100 - round(p.lon * 100)) < 0.001 and abs(p.lat * 100 - round(p.lat * 100)) < 0.001
),

-- These are the points of any other wide grid, or the centres of districts.
lonely as materialized (
    select a.lon, a.lat, a.crimes
    from (
        select p.*, st_clusterdbscan(st_transform(st_point(p.lon, p.lat, 4326), p_utm_srid), 400, 2) over () as neighbours
        from places as p
        where (select t.places <= 10000 and t.crimes >= 3 * t.places from totals as t)
    ) as a
    where a.neighbours is null
)

select r.* from rounded as r
where (
    select count(*) >= 8 and sum(o.crimes) >= (select greatest(20, t.crimes / 10) from totals as t)
        and sum(o.crimes) >= least(3 * count(*), (select t.crimes / 2 from totals as t))
    from rounded as o
)
union
select l.* from lonely as l
where (select count(*) >= 8 and sum(o.crimes) >= (select 0.9 * t.crimes from totals as t) from lonely as o)
$$;

comment on function core.coarse_places(integer) is
'Returns the positions in core.crime_candidates that are too coarse to rate streets. These are the ones with two decimals, if half of the rows have such or a tenth pile up on them, and the ones with no other within 400 m, if nine tenths of the rows lie on such.';
