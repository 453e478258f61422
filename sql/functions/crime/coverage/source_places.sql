create or replace function core.source_places(p_source text, p_box geometry) returns table (geom geometry, crimes bigint)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set work_mem = '64MB'
as $$
declare
    v_cells constant text[] := core.geohash_cover(p_box, 5, 4096);
begin
    return query
    select st_point(avg(p.lon), avg(p.lat), 4326), count(*)
    from (
        select d.source_id, st_x(d.geom) as lon, st_y(d.geom) as lat from core.crime_data as d
        where d.source = p_source and d.geom && p_box and (v_cells is null or d.cell = any(v_cells))
        union
        -- A dry run has not stored its rows. Any other import has, and they must not count twice.
        select c.source_id, st_x(c.geom), st_y(c.geom) from core.crime_candidates as c
        where c.source = p_source and c.action in ('loaded', 'replaced') and c.geom && p_box
    ) as p
    group by floor(p.lon * 1000), floor(p.lat * 1000);
end
$$;

comment on function core.source_places(text, geometry) is
'Returns where a source''s stored and imported crimes lie within a box (EPSG:4326), merged in squares of about 100 m.';
