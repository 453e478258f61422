create or replace function core.streets_near(p_city_id integer, p_box geometry)
returns table (name text, is_lit boolean, level smallint, geom geometry)
language sql stable parallel safe security invoker rows 5
as $$
select e.name, e.is_lit, e.level, e.geom
from core.road_edges as e
where e.geom operator(public.&&) p_box and e.city_id + 0 = p_city_id and e.level >= 0
    and core.way_class(e.highway) in ('residential', 'street')
union all
select s.name, s.is_lit, 0::smallint, s.geom
from core.road_surroundings as s
where s.geom operator(public.&&) p_box and s.city_id + 0 = p_city_id and s.kind = 'road'
$$;

comment on function core.streets_near(integer, geometry) is
'Returns the public streets above ground whose boxes touch p_box (EPSG:4326), including those that are closed to walkers. "city_id + 0" keeps the planner on the spatial indexes. The function sets no search_path, so that PostgreSQL can inline it.';
