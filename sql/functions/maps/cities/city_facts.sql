create or replace function core.city_facts(p_city core.cities, out display_name text, out country text, out emergency_number text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    display_name := coalesce(p_city.display_name, case
        -- Tidy a name without capitals, which usually comes from a file name: drop suffixes such as "-dc-nw" or
        -- "-latest", and capitalise it.
        when p_city.name = lower(p_city.name)
            then initcap(translate(regexp_replace(p_city.name, '(?<=[^-_]{4})([-_]([a-z]{1,2}|[0-9]+|latest))+$', ''), '-_', '  '))
        else p_city.name
    end);
    country := coalesce(
        p_city.country, core.country_at(p_city.time_zone, st_xmin(p_city.walkable_bounds), st_ymin(p_city.walkable_bounds))
    );
    select c.emergency_number into emergency_number from core.countries as c where c.country = city_facts.country;
    emergency_number := coalesce(p_city.emergency_number, emergency_number);
end
$$;

comment on function core.city_facts(core.cities) is
'Returns a city''s display name, country and emergency number. Values that are not stored are derived: "washington-dc-nw" becomes Washington, and the time zone gives the country.';
grant execute on function core.city_facts(core.cities) to saferoute_api, saferoute_live, saferoute_tasks;
