create or replace function core.read_route(p_route text) returns geometry
language plpgsql stable parallel safe security invoker
as $$
declare
    v_line geometry;
begin
    -- Detect the format by a quotation mark, which GeoJSON always contains and a polyline never does.
    v_line := case when p_route like '%"%' then core.geojson_line(p_route) else core.polyline_route(p_route) end;
    if coalesce(st_npoints(v_line), 0) > 5000 then
        perform core.fail('SR017', format('%s positions', st_npoints(v_line)));
    end if;
    if coalesce(st_length(v_line), 0) = 0 then
        perform core.fail('SR016', 'The route has no length. It needs at least two different positions.');
    end if;
    if st_length(v_line::geography) > 100000 then
        perform core.fail('SR018', format('The route is %s km long. Send a route of at most 100 km.', round(st_length(v_line::geography) / 1000)));
    end if;
    return v_line;
end
$$;

comment on function core.read_route(text) is
'Parses a route given as GeoJSON or as an encoded polyline into a line (EPSG:4326). Raises an error if it has no length, more than 5,000 positions or more than 100 km.';
grant execute on function core.read_route(text) to saferoute_api, saferoute_tasks;
