create or replace function core.line_in_metres(p_line geometry, p_utm_srid integer) returns geometry
language sql immutable parallel safe security invoker
as $$
-- Add a vertex every 0.01 degrees before projecting. Only vertices are projected, so the middle of a straight 10 km
-- segment would otherwise end up metres away from where the map shows it.
select public.st_transform(public.st_segmentize(p_line, 0.01), p_utm_srid)
$$;

comment on function core.line_in_metres(geometry, integer) is
'Projects a line (EPSG:4326) into a UTM zone, whose unit is the metre. A position that is given as a fraction of a street or route is always measured along this projected line. Measuring in degrees would distort the fraction, because a degree of longitude and a degree of latitude differ in length. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.line_in_metres(geometry, integer) to saferoute_api, saferoute_live, saferoute_tasks;
