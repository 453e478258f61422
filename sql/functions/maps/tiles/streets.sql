create or replace function tiles.streets(z integer, x integer, y integer, query_params json default '{}') returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.street_tile(z, x, y);
end
$$;

comment on function tiles.streets(integer, integer, integer, json) is
'Returns a tile of walkable streets, with the fields kind (the OSM highway tag), name, lit, isolation, sidewalk and level. Below zoom 14 it has no paths or service roads.';
alter function tiles.streets(integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.streets(integer, integer, integer, json) to authenticator, analyst;
