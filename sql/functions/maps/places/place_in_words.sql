create or replace function core.place_in_words(p_city core.cities, p_position geometry, p_accuracy_m float8, p_language text)
returns text
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set lock_timeout = '2ms'
as $$
begin
    -- A position that is less accurate than 50 m gets the precision street, and beyond 200 m area.
    if p_city.city_id is null or p_position is null then
        return null;
    end if;
    begin
        return core.describe_position(p_city, p_position, p_language, case
            when p_accuracy_m > 200 then 'area' when p_accuracy_m > 50 then 'street' else 'exact'
        end) ->> 'text';
    exception
        -- Catch nearly every class of error, so that an alert never fails here: a locked table, bad data, a PostGIS or
        -- disk error, or a missing object or privilege.
        when object_not_in_prerequisite_state or data_exception or internal_error or system_error or insufficient_resources
            or program_limit_exceeded or syntax_error_or_access_rule_violation or plpgsql_error or cardinality_violation then
            raise warning 'Could not look up the street name for an alert (SQLSTATE %). The alert is sent without it.', sqlstate;
            return null;
    end;
end
$$;

comment on function core.place_in_words(core.cities, geometry, float8, text) is
'Returns a position (EPSG:4326) in words for an alert, such as "Monroe Street NW near 13th Street, Washington". The poorer the accuracy in metres, the less it says. It is null outside every city, and if the map cannot be read at once: an alert never waits for it or fails because of it.';
grant execute on function core.place_in_words(core.cities, geometry, float8, text) to saferoute_api, saferoute_tasks;
