create or replace function core.store_areas(
    p_layer text, p_names text[], p_shapes geometry[], out city text, out areas bigint, out replaced bigint, out outside bigint, out overlap float8
)
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
begin
    select c.* into v_city
    from core.cities as c inner join unnest(p_shapes) as s (geom) on c.walkable_bounds && s.geom
    group by c.city_id
    order by count(*) desc, st_area(c.walkable_bounds), c.city_id
    limit 1;
    if not found then
        raise exception using errcode = 'invalid_parameter_value', message =
            'None of the areas lies in an imported city. Import the city first, or check the coordinate system and that longitude comes before latitude';
    end if;
    city := v_city.name;
    perform from core.cities as c where c.city_id = v_city.city_id for no key update; -- Imports of one layer take turns.
    delete from core.areas as a where a.city_id = v_city.city_id and a.layer = p_layer;
    get diagnostics replaced = row_count;
    with stored as (
        insert into core.areas (city_id, layer, name, geom)
        select v_city.city_id, p_layer, s.name, st_multi(st_union(st_collectionextract(st_makevalid(s.geom), 3)))
        from unnest(p_names, p_shapes) as s (name, geom)
        group by s.name
        returning geom
    )
    select count(*), count(*) filter (where not s.geom && v_city.walkable_bounds), 1 - st_area(st_union(s.geom)) / sum(st_area(s.geom))
    into areas, outside, overlap
    from stored as s;
end
$$;

comment on function core.store_areas(text, text[], geometry[]) is
'Replaces a layer of areas (EPSG:4326) in the city in which most of them lie. Shapes with the same name become one area. Returns the number of areas, of those that they replace and of those beyond the city''s streets, and the share of their surface that overlaps.';
