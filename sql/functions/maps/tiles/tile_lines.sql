create or replace function core.tile_lines(p_lines geometry, p_box geometry, p_z integer) returns geometry
language sql immutable parallel safe security invoker
as $$
-- From zoom 12, the Web Mercator y is almost linear in latitude within a tile, with an error of at most 1 of the tile's
-- 4,096 units. So skip st_transform, which would be half of a tile's cost. Clip lines to the tile only from zoom 15,
-- because at lower zooms no street extends far enough beyond a tile to need clipping.
select case
    when p_z >= 12 then st_asmvtgeom(p_lines, p_box::box2d, 4096, 64, p_z >= 15)
    else st_asmvtgeom(st_transform(p_lines, 3857), st_transform(p_box, 3857)::box2d, 4096, 64, false)
end
$$;

comment on function core.tile_lines(geometry, geometry, integer) is
'Converts lines (EPSG:4326) into the coordinates of the tile whose core.tile_box is p_box. Returns null if they are too short to be visible. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tile_lines(geometry, geometry, integer) to saferoute_api;
