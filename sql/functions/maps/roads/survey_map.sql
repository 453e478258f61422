create or replace function core.survey_map(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
-- A sorted aggregate holds one group at a time. A hashed one would hold the cells of the whole city.
set enable_hashagg = off
set work_mem = '16MB'
set default_statistics_target = 10
as $$
declare
    v_scale constant point := core.metres_per_degree(p_city_id);
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    perform 'PRAGMA:TABLE: public_streets (name text, is_lit boolean, level smallint, geom geometry, line geometry, lamp_hours text)';
    perform 'PRAGMA:TABLE: open_land (kind text, geom geometry)';
    perform 'PRAGMA:TABLE: peopled_cells (layer text, y integer, xs int4multirange)';
    create unique index on new_edges (edge_id);
    analyze new_edges;
    perform core.mark_carriageways(p_city_id);

    insert into public_streets (name, is_lit, lamp_hours, level, geom, line)
    select s.*, st_scale(s.geom, v_scale[0], v_scale[1])
    from (
        select e.name, e.is_lit, e.lamp_hours, e.level, e.geom from new_edges as e
        where e.level >= 0 and core.way_class(e.highway) in ('residential', 'street')
        union all
        select r.name, r.is_lit, r.lamp_hours, 0, r.geom from core.road_surroundings as r where r.city_id = p_city_id and r.kind = 'road'
    ) as s;
    -- Small index pages are faster to search, because GiST tests every entry of a page. Only a buffered build obeys the
    -- fill factor.
    create index on public_streets using gist (geom) with (fillfactor = 20, buffering = on);

    insert into open_land (kind, geom)
    select r.kind, r.geom from core.road_surroundings as r
    where r.city_id = p_city_id and r.kind in ('woods', 'cemetery', 'park', 'industrial');
    create index on open_land using gist (geom) with (fillfactor = 20, buffering = on);

    insert into peopled_cells (layer, y, xs)
    select l.layer, c.y, range_agg(c.xs)
    from (
        select r.kind, r.geom from core.road_surroundings as r where r.city_id = p_city_id and r.kind in ('building', 'shop')
        union all
        select 'residential', st_collect(e.geom) from new_edges as e
        where core.way_class(e.highway) = 'residential' and e.level >= 0
        group by e.edge_id / 2000
        union all
        select 'junction', core.centre_junctions(p_city_id)
    ) as s
    -- "town" is the area within earshot of homes or workplaces. "buildings" and "shops" are the areas within sight of
    -- them. The grid adds about half a cell to each distance, so 130 and 90 give distances of about 150 m and 110 m.
    inner join (
        values
        ('town', 40, 130, '{residential}'::text[]),
        ('town', 40, 90, '{building,shop,junction}'),
        ('buildings', 15, 35, '{building,shop}'),
        ('shops', 15, 25, '{shop}')
    ) as l (layer, cell_m, reach_m, kinds) on s.kind = any(l.kinds)
    cross join lateral core.cells_within(st_scale(s.geom, v_scale[0], v_scale[1]), l.cell_m, l.reach_m) as c
    group by l.layer, c.y;
    analyze public_streets, open_land, peopled_cells (layer, y);
end
$$;

comment on function core.survey_map(integer) is
'Index what lies around the edges in new_edges (see core.stage_map): public streets above ground, parks and similar land, and the grid cells near people. Any batch of edges can then be rated on its own.';
