create or replace function core.is_covered(p_city_id integer, p_position geometry, p_period tstzrange) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        select from core.street_coverage as c
        where c.city_id = p_city_id and c.covered_period && p_period and st_intersects(c.area, p_position)
            and not core.is_source_hidden(c.source, p_is_for_risk => false)
    );
end
$$;

comment on function core.is_covered(integer, geometry, tstzrange) is
'Returns whether any source that is not hidden reports street crime for the position (EPSG:4326) in that period. If none does, an absence of crimes means unknown, not safe.';
grant execute on function core.is_covered(integer, geometry, tstzrange) to saferoute_api;
