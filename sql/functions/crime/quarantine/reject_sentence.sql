create or replace function core.reject_sentence(
    p_found core.crime_candidates, p_load core.crime_loads, p_fields text[], p_city core.cities
) returns text
language plpgsql stable security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_value text := core.reject_value(p_load, p_fields, p_found.reason);
begin
    return case coalesce(p_found.reason, '')
        when '' then 'It can be loaded now.'
        when 'fields' then format('It has %s.', v_value)
        when 'time' then format('%s: no time since 1800 that can be read.', v_value)
        when 'future' then format(
            '%s: later than a day after it was loaded (%s UTC).', v_value, to_char(p_load.loaded_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI')
        )
        when 'position' then format('%s: no position of EPSG:%s that can be read.', v_value, p_load.srid)
        when 'pile' then format(
            '%s: this point seems to stand for a secret or unknown place, because its file marks it so or has too many crimes on it. If it is real, import the file with --keep-piles.', v_value
        )
        when 'outside' then format(
            '%s: %s km from the streets of %s; at most 300 km are accepted.', v_value,
            to_char(st_distance(p_found.geom::geography, p_city.walkable_bounds::geography) / 1000, 'FM999,999'), p_city.name
        )
    end;
end
$$;

comment on function core.reject_sentence(core.crime_candidates, core.crime_loads, text[], core.cities) is
'Returns a sentence that says why a parsed row of a crime file was rejected, with the row''s values and the limits they break.';
