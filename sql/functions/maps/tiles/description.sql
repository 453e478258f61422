create or replace function tiles.description(layer text, address text, query_params json) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select case
    when layer is not null then core.tile_json(layer, address, query_params)
    else (
        select json_build_object('layers', json_agg(json_build_object(
            'layer', l.layer,
            'description', l.description,
            'tilejson', address || '/tiles/' || l.layer || '.json'
        )))
        from core.tile_layers() as l
    )
end::text
$$;

comment on function tiles.description(text, text, json) is
'Returns the TileJSON of a layer as text, with URLs based on the given API address. If layer is null, it returns the list of all layers.';
alter function tiles.description(text, text, json) owner to saferoute_api;
grant execute on function tiles.description(text, text, json) to authenticator;
