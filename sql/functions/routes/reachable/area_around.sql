create or replace function core.area_around(p_lines geometry, p_chords lseg[]) returns geometry
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
set enable_sort = 'off'
set jit = 'off'
as $$
-- Buffer the lines on an 18 m grid, so that the work grows with the area, however dense the streets are. For a
-- 15-minute walk in Washington, st_buffer of all lines took 2 s, and this takes 0.05 s.
with cells as (
    select floor(st_x(p.geom) / 18)::integer as x, floor(st_y(p.geom) / 18)::integer as y
    from (select (st_dumppoints(st_segmentize(p_lines, 18))).geom) as p
    union
    select floor(p.at[0] / 18)::integer, floor(p.at[1] / 18)::integer
    from (
        select c.chord[0] + (c.chord[1] - c.chord[0]) * point(generate_series(0, n.steps)::float8 / n.steps, 0) as at
        from (select unnest(p_chords)) as c (chord)
        cross join lateral (select 1 + floor(length(c.chord) / 18)::integer) as n (steps)
    ) as p
),

-- Adjacent cells of a grid row merge into one range.
runs as (
    select c.y, unnest(range_agg(int4range(c.x, c.x + 1))) as xs from cells as c group by c.y
),

-- Expand each cell to a disc with a radius of about 45 m.
strips as (
    select c.y + disc.dy as y, range_agg(int4range(lower(c.xs) - disc.dx, upper(c.xs) + disc.dx)) as xs
    from runs as c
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

comment on function core.area_around(geometry, lseg[]) is
'Returns the polygon that covers these lines and straight streets (metres of a UTM zone) and about 25 m on both sides. Blocks up to about 90 m wide are filled in.';
grant execute on function core.area_around(geometry, lseg[]) to saferoute_api;
