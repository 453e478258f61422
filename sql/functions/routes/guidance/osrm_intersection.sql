create or replace function core.osrm_intersection(p_at point, p_bearings integer[], p_in integer, p_out integer) returns text
language sql stable parallel safe security invoker
as $$
select concat(
    '{"location":', core.osrm_position(p_at), ',"bearings":[', array_to_string(p_bearings, ','),
    '],"entry":[true', repeat(',true', cardinality(p_bearings) - 1), ']',
    ',"in":' || (array_position(p_bearings, p_in) - 1)::text, ',"out":' || (array_position(p_bearings, p_out) - 1)::text, '}')
$$;

comment on function core.osrm_intersection(point, integer[], integer, integer) is
'Builds OSRM''s Intersection as JSON text. p_bearings are those of all ways that meet there. The walker comes from p_in, which is null at the start of a leg, and leaves by p_out, which is null at its end. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.osrm_intersection(point, integer[], integer, integer) to saferoute_api;
