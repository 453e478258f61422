create or replace function core.only_city(p_line geometry) returns core.cities
language plpgsql stable strict parallel safe security invoker
as $$
declare
    -- Look 1 km around the line, which is well beyond the 300 m margin that core.cities_at allows around a city.
    v_around constant geometry := core.expand_metres(p_line, 1000);
    v_near constant core.cities[] := array(select c from core.cities as c where c.walkable_bounds && v_around);
begin
    return case when cardinality(v_near) = 1 and v_near[1].walkable_bounds ~ p_line then v_near[1] end;
end
$$;

comment on function core.only_city(geometry) is
'Returns the city whose map contains a line (EPSG:4326) if no other map is near, and otherwise null. This shortcut spares most trips the choice between maps.';
grant execute on function core.only_city(geometry) to saferoute_api;
