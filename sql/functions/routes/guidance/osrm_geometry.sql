create or replace function core.osrm_geometry(p_line geometry, p_form text) returns text
language sql stable parallel safe security invoker
as $$
select case p_form
    when 'geojson' then public.st_asgeojson(p_line, 6)
    else to_json(public.st_asencodedpolyline(p_line, case p_form when 'polyline' then 5 else 6 end))::text
end
$$;

comment on function core.osrm_geometry(geometry, text) is
'Returns a line (EPSG:4326) as JSON text in one of OSRM''s forms: polyline, polyline6 or geojson. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.osrm_geometry(geometry, text) to saferoute_api;
