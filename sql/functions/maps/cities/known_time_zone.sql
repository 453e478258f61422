create or replace function core.known_time_zone(p_name text) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return coalesce(
        (select a.time_zone from core.time_zone_aliases as a where a.alias = p_name),
        (select p_name from core.countries as c where p_name = any(c.time_zones) limit 1)
    );
end
$$;

comment on function core.known_time_zone(text) is
'Returns the current name of a phone''s IANA time zone, or null if it is not the zone of a country. UTC is null too, because phones report it to hide where they are.';
grant execute on function core.known_time_zone(text) to saferoute_api, saferoute_tasks;
