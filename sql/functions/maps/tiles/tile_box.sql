create or replace function core.tile_box(p_z integer, p_x integer, p_y integer) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not coalesce(p_z between 0 and 22 and p_x >= 0 and p_y >= 0 and greatest(p_x, p_y) < 1 << p_z, false) then
        perform core.fail('SR161', format('%s/%s/%s', p_z, p_x, p_y));
    end if;
    -- Return an empty box below zoom 8. Streets are of no use on a map of a whole country, and such a tile would read
    -- the streets of all its cities.
    if p_z < 8 then
        return st_geomfromtext('polygon empty', 4326);
    end if;
    return st_transform(st_tileenvelope(p_z, p_x, p_y), 4326);
end
$$;

comment on function core.tile_box(integer, integer, integer) is
'Returns the rectangle of a map tile (EPSG:4326), or an empty polygon below zoom 8. Raises SR161 if there is no such tile.';
grant execute on function core.tile_box(integer, integer, integer) to saferoute_api;
