create or replace function core.geojson_line(p_geojson text) returns geometry
language plpgsql stable strict parallel safe security invoker
as $$
declare
    v_geometry jsonb;
    v_positions jsonb;
begin
    v_geometry := p_geojson::jsonb;
    if v_geometry ->> 'type' = 'Feature' then
        v_geometry := v_geometry -> 'geometry';
    end if;
    v_positions := v_geometry -> 'coordinates';
    if v_geometry ->> 'type' is distinct from 'LineString' or jsonb_typeof(v_positions) is distinct from 'array' then
        perform core.fail('SR016', 'The route is neither a GeoJSON LineString nor a Feature that contains one.');
    end if;
    if jsonb_array_length(v_positions) > 5000 then
        perform core.fail('SR017', format('%s positions', jsonb_array_length(v_positions)));
    end if;
    if exists (
        select from jsonb_array_elements(v_positions) as p
        where jsonb_typeof(p -> 0) is distinct from 'number' or jsonb_typeof(p -> 1) is distinct from 'number'
    ) then
        perform core.fail('SR016', 'Each position of the route must be [lon, lat].');
    end if;
    return (
        select st_makeline(core.position((p.p ->> 0)::float8, (p.p ->> 1)::float8) order by p.i)
        from jsonb_array_elements(v_positions) with ordinality as p (p, i)
    );
exception
    -- statement_too_complex means that the JSON is nested too deeply.
    when data_exception or statement_too_complex then
        perform core.fail('SR016', sqlerrm);
end
$$;

comment on function core.geojson_line(text) is
'Parse a GeoJSON LineString, or a Feature that holds one, into a line (EPSG:4326). Raises SR016 for other input, SR017 for more than 5,000 positions, and SR010 for an invalid position.';
grant execute on function core.geojson_line(text) to saferoute_api, saferoute_tasks;
