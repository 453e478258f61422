create or replace function core.narrowed_coverage(p_city core.cities, p_source text, p_hull geometry) returns geometry
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A file that names its reporting areas has a tight hull for each of them.
    v_has_areas constant boolean := exists (
        select from core.crime_candidates as c where c.source = p_source and c.area is not null
    );
    v_places geometry[];
    v_crimes bigint[];
    v_rim geometry;
    v_area geometry;
begin
    select array_agg(p.geom), array_agg(p.crimes) into v_places, v_crimes from core.source_places(p_source, p_hull) as p;
    if not v_has_areas then
        v_rim := core.thin_rim(p_city, p_hull, v_places, v_crimes);
    end if;
    v_area := core.within_border(p_city.city_id, p_hull, v_rim, v_places, v_crimes);
    if not v_has_areas then
        v_area := coalesce(st_difference(v_area, st_makevalid(core.silent_areas(p_city, v_area, v_places))), v_area);
    end if;
    return st_multi(st_collectionextract(v_area, 3));
end
$$;

comment on function core.narrowed_coverage(core.cities, text, geometry) is
'Returns the hull of a source''s crimes (EPSG:4326) without what lies beyond its border (core.within_border), and without its core.silent_areas. It judges by all of the source''s crimes, so it also corrects the coverage of earlier imports.';
