create or replace function core.city_at(p_position geometry) returns core.cities
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities := core.place_at(p_position);
begin
    if v_city.city_id is null then
        perform core.fail('SR014', st_astext(p_position));
    end if;
    return v_city;
end
$$;

comment on function core.city_at(geometry) is
'Returns the imported city that contains a position (EPSG:4326), as chosen by core.cities_at. Raises SR014 if there is none.';
grant execute on function core.city_at(geometry) to saferoute_api, saferoute_tasks;
