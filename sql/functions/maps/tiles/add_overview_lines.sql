create or replace function core.add_overview_lines(p_edge_ids bigint[]) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
insert into core.overview_lines (edge_id, city_id, highway, name, is_lit, isolation, is_sidewalk, level, geom)
select
    (array_agg(e.edge_id order by e.length_m desc, e.edge_id))[1],
    e.city_id, e.highway, e.name, e.is_lit, nullif(round(10 * e.isolation), 0) / 10, e.is_sidewalk, e.level,
    -- At zoom 11, a pixel is 38 units wide.
    st_simplify(st_transform(st_linemerge(st_collect(e.geom)), 3857), 8, true)
from unnest(p_edge_ids) as u (edge_id)
inner join core.road_edges as e on e.edge_id = u.edge_id
inner join core.cities as c on c.city_id = e.city_id
group by 2, 3, 4, 5, 6, 7, 8, st_snaptogrid(st_transform(st_startpoint(e.geom), c.utm_srid), 200)
order by 1
$$;

comment on function core.add_overview_lines(bigint[]) is
'Add these edges to core.overview_lines. Edges that look alike in a tile and start in the same square of 200 m become one row.';
