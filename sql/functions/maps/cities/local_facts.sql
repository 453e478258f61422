create or replace function core.local_facts(
    p_position geometry, p_time_zone text, out time_zone text, out country text, out emergency_number text, out is_mapped boolean
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city constant core.cities := core.place_at(p_position);
begin
    is_mapped := v_city.city_id is not null;
    if is_mapped then
        time_zone := v_city.time_zone;
        select f.country, f.emergency_number into country, emergency_number from core.city_facts(v_city) as f;
    else
        time_zone := p_time_zone;
        country := core.country_at(p_time_zone, st_x(p_position), st_y(p_position));
        select c.emergency_number into emergency_number from core.countries as c where c.country = local_facts.country;
    end if;
end
$$;

comment on function core.local_facts(geometry, text) is
'Returns the time zone, country and emergency number of the imported city at a position (EPSG:4326), or else those of the phone''s time zone, which core.known_time_zone has checked. Both arguments may be null.';
grant execute on function core.local_facts(geometry, text) to saferoute_api, saferoute_live, saferoute_tasks;
