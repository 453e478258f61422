create or replace function core.tile_highways(p_z integer) returns text[]
language sql immutable parallel safe security invoker
as $$
select case
    when p_z < 14 then
        '{trunk,trunk_link,primary,primary_link,secondary,secondary_link}'::text[]
        || case when p_z >= 11 then '{tertiary,tertiary_link}'::text[] end
        || case when p_z >= 12 then '{unclassified,residential,living_street,road,pedestrian}'::text[] end
end
$$;

comment on function core.tile_highways(integer) is
'Returns the OSM highway tags of the streets to show at a zoom level, or null to show all streets. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tile_highways(integer) to saferoute_api;
