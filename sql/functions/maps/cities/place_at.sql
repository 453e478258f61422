create or replace function core.place_at(p_position geometry) returns core.cities
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached, which matters because an SOS runs it once for each notified
-- account.
declare
    v_city core.cities;
begin
    select c.* into v_city from core.cities_at(p_position) as c limit 1;
    return v_city;
end
$$;

comment on function core.place_at(geometry) is
'Returns the imported city that contains a position or line (EPSG:4326), as chosen by core.cities_at, or null if there is none. Use core.city_at to get an error instead of null.';
grant execute on function core.place_at(geometry) to saferoute_api, saferoute_live, saferoute_tasks;
