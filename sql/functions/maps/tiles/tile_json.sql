create or replace function core.tile_json(p_layer text, p_address text, p_query json) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_week_hour constant integer := core.tile_week_hour(case when p_layer = 'risk' then p_query ->> 'hour' end);
    -- Use Monday for all weekdays and Saturday for the weekend, so that identical tiles share one URL and are cached
    -- once.
    v_hour constant integer := v_week_hour - 1 + case when v_week_hour > 24 then 4 * 24 else 0 end;
    v_layer record;
    v_city record;
    v_bounds geometry;
    v_centre geometry;
begin
    select * into v_layer from core.tile_layers() as l where l.layer = p_layer;
    if not found then
        perform core.fail('SR160', left(p_layer, 40));
    end if;
    select st_extent(c.walkable_bounds)::geometry into v_bounds from core.cities as c;
    select core.city_centre(c) into v_centre from core.cities as c order by c.imported_at desc, c.city_id limit 1;
    select c.city_id, c.walkable_bounds into v_city from core.cities as c where lower(c.name) = lower(p_query ->> 'city');
    return json_strip_nulls(json_build_object(
        'tilejson', '3.0.0',
        'name', v_layer.layer,
        'description', v_layer.description,
        'version', '1.0.0',
        'attribution',
        '<a href="https://www.openstreetmap.org/copyright" target="_blank" rel="noopener">© OpenStreetMap contributors</a>'
        || case when p_layer in ('base', 'local') then '' else core.crime_credits() end,
        'tiles', json_build_array(concat(
            p_address, '/tiles/', v_layer.layer, '/{z}/{x}/{y}.mvt?v=', core.tile_version(p_layer, v_city.walkable_bounds),
            '&city_id=' || v_city.city_id, '&hour=' || v_hour)),
        'minzoom', 8,
        'maxzoom', 16,
        'bounds', case when v_bounds is not null then json_build_array(
            st_xmin(v_bounds), st_ymin(v_bounds), st_xmax(v_bounds), st_ymax(v_bounds)) end,
        'center', case when v_centre is not null then json_build_array(st_x(v_centre), st_y(v_centre), 13) end,
        'vector_layers', case
            when p_layer = 'base' then core.base_layers()
            else json_build_array(json_build_object('id', v_layer.layer, 'description', v_layer.description, 'fields', v_layer.fields))
        end
    ));
end
$$;

comment on function core.tile_json(text, text, json) is
'Returns the TileJSON 3.0 of a layer, with its fields and the tile URL of the current version, based on the API address p_address. If p_query names an imported city, the URL changes only with that city''s data. Raises SR160 if there is no such layer.';
grant execute on function core.tile_json(text, text, json) to saferoute_api;
