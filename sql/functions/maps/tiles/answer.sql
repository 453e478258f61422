create or replace function tiles.answer(
    layer text, zoom integer, tile_column integer, tile_row integer, query_params json, out tile bytea, out is_lasting boolean
)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_bounds constant geometry := (select c.walkable_bounds from core.cities as c where c.city_id::text = query_params ->> 'city_id');
    v_version constant bigint := core.tile_version(layer, v_bounds);
    v_box geometry;
    v_asked constant bigint := substring(query_params ->> 'v' from '^[0-9]{1,18}$')::bigint;
begin
    -- Reject the request on a standby that does not have the requested version yet. Its stale tile would be cached
    -- permanently under the versioned URL.
    if v_asked > v_version and pg_is_in_recovery() then
        perform core.fail('SR162');
    end if;
    is_lasting := v_asked is not distinct from v_version;
    -- One city's version says nothing about a tile that lies elsewhere, or that also shows another city.
    if is_lasting and v_bounds is not null then
        v_box := core.tile_box(zoom, tile_column, tile_row);
        is_lasting := v_box && v_bounds
            and not exists (select from core.cities as c where c.walkable_bounds && v_box and not c.walkable_bounds && v_bounds);
    end if;
    tile := case layer
        when 'streets' then tiles.streets(zoom, tile_column, tile_row)
        when 'base' then tiles.base(zoom, tile_column, tile_row)
        when 'risk' then tiles.risk(zoom, tile_column, tile_row, query_params)
        when 'incidents' then tiles.incidents(zoom, tile_column, tile_row)
        when 'local' then tiles.local(zoom, tile_column, tile_row)
    end;
    if tile is null then
        perform core.fail('SR160', left(layer, 40));
    end if;
end
$$;

comment on function tiles.answer(text, integer, integer, integer, json) is
'Returns a tile of a layer. is_lasting is true if the tile is of the requested version v, and so can be cached forever. With city_id, v is the version of that city. Raises SR160 if there is no such layer. Raises SR162 on a standby that does not have that version yet, so that the request goes to the primary.';
alter function tiles.answer(text, integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.answer(text, integer, integer, integer, json) to authenticator;
