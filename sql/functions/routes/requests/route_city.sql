create or replace function core.route_city(p_line geometry) returns core.cities
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Prefer a city that contains the whole line to the one in which it begins.
    v_city core.cities := core.place_at(p_line);
begin
    if v_city.city_id is null then
        v_city := core.city_at(st_startpoint(p_line));
    end if;
    return v_city;
end
$$;

comment on function core.route_city(geometry) is
'Returns the imported city whose streets and crimes are used to rate a line (EPSG:4326). Raises SR014 if the line begins outside every city.';
grant execute on function core.route_city(geometry) to saferoute_api, saferoute_tasks;
