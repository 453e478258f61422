create or replace function core.tile_version(p_layer text default 'risk', p_area geometry default null) returns bigint
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Increase this number when tiles get new fields, because browsers cache the tiles of a version forever.
    v_format constant integer := 1;
begin
    -- Use the sum of the import and refresh times, in milliseconds. The latest time would not work as a version: a
    -- transaction that began first may commit last, and its older timestamp would leave the version unchanged.
    return v_format + coalesce((
        select 1000 * sum(extract(epoch from c.imported_at) + coalesce(extract(epoch from r.refreshed_at), 0)
            + case when p_layer in ('base', 'incidents') then 0 else coalesce(extract(epoch from c.layers_changed_at), 0) end)
        from core.cities as c
        left join core.city_risk as r on r.city_id = c.city_id and p_layer in ('risk', 'incidents')
        where p_area is null or c.walkable_bounds && p_area
    ), 0)
    -- A new city changes every version, because it may appear in the wide tiles of its neighbours.
    + coalesce((select max(c.city_id) from core.cities as c), 0)
    + coalesce((select sum(hashtext(p::text) & 1048575) from core.crime_precision as p), 0);
end
$$;

comment on function core.tile_version(text, geometry) is
'Returns the version number of the data behind a layer''s tiles, for the cities that touch p_area (EPSG:4326), or for all. It increases with every street import there, and for layers that show crime with every risk refresh that found changes. It also changes with core.crime_precision, and for layers that show streets with core.local_layers.';
grant execute on function core.tile_version(text, geometry) to saferoute_api;
