create or replace function core.area_around(p_lines geometry) returns geometry
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- Buffer the lines on an 18 m grid, so that the work grows with the area, however dense the streets are. For a
-- 15-minute walk in Washington, st_buffer of all lines took 2 s, and this takes 0.05 s.
with cells as (
    select distinct floor(st_x(p.geom) / 18)::integer as x, floor(st_y(p.geom) / 18)::integer as y
    from st_dumppoints(st_segmentize(p_lines, 18)) as p
),

-- Expand each cell to a disc with a radius of about 45 m. Adjacent cells of a grid row merge into one range.
strips as (
    select c.y + disc.dy as y, range_agg(int4range(c.x - disc.dx, c.x + disc.dx, '[]')) as xs
    from cells as c
    cross join (values (-2, 1), (-1, 2), (0, 2), (1, 2), (2, 1)) as disc (dy, dx)
    group by 1
),

grown as (
    select st_union(st_makeenvelope(18 * lower(x), 18 * s.y, 18 * upper(x), 18 * (s.y + 1), st_srid(p_lines))) as geom
    from strips as s
    cross join lateral unnest(s.xs) as x
)

select st_buffer(st_simplifypreservetopology(g.geom, 9), -22, 'quad_segs=1') from grown as g
$$;

comment on function core.area_around(geometry) is
'Returns the polygon that covers these streets (metres of a UTM zone) and about 25 m on both sides. Blocks up to about 90 m wide are filled in.';
grant execute on function core.area_around(geometry) to saferoute_api;
