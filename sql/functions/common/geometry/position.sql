create or replace function core.position(p_lon float8, p_lat float8) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- NaN sorts above every number, so the range test rejects it too.
    if not coalesce(p_lon between -180 and 180 and p_lat between -90 and 90, false) then
        perform core.fail('SR010', format('lon %s, lat %s', p_lon, p_lat));
    end if;
    return st_setsrid(st_makepoint(p_lon, p_lat), 4326);
end
$$;

comment on function core.position(float8, float8) is
'Returns the point (EPSG:4326) at a longitude and latitude in degrees. Raises SR010 if either is null, NaN or out of range.';
grant execute on function core.position(float8, float8) to saferoute_api, saferoute_tasks;
