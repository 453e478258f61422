create or replace function core.cells_within(p_geom geometry, p_cell_m float8, p_reach_m float8)
returns table (y integer, xs int4multirange)
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
set enable_hashagg = on
as $$
with cells as (
    select distinct floor(st_x(p.geom) / p_cell_m)::integer as x, floor(st_y(p.geom) / p_cell_m)::integer as y
    -- Call st_dumppoints in the select list, where it streams its rows. In FROM it would materialize them.
    from (select (st_dumppoints(st_segmentize(p_geom, p_cell_m))).geom) as p
),

-- Merge adjacent cells into runs, so that each run is buffered once.
runs as (
    select c.y, unnest(range_agg(int4range(c.x, c.x + 1))) as xs from cells as c group by c.y
),

disc as materialized (
    select dy, floor(sqrt((p_reach_m / p_cell_m) ^ 2 - dy ^ 2))::integer as dx
    from generate_series(-floor(p_reach_m / p_cell_m)::integer, floor(p_reach_m / p_cell_m)::integer) as dy
)

select r.y + d.dy, range_agg(int4range(lower(r.xs) - d.dx, upper(r.xs) + d.dx))
from runs as r cross join disc as d
group by 1
$$;

comment on function core.cells_within(geometry, float8, float8) is
'Returns the grid cells that lie within p_reach_m of a geometry whose coordinates are in metres. Each result row is one grid row y with its column numbers xs. This is a coarse substitute for st_buffer, and its cost depends only on the area covered.';
