create or replace function tiles.base(z integer, x integer, y integer, query_params json default '{}') returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.base_tile(z, x, y);
end
$$;

comment on function tiles.base(integer, integer, integer, json) is
'Returns a tile of the base map. Its layers are water, parks, buildings, railways, stations and place_names, each with the fields kind and name.';
alter function tiles.base(integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.base(integer, integer, integer, json) to authenticator, analyst;
