create or replace function core.country_at(p_time_zone text, p_lon float8, p_lat float8) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The north of Vietnam keeps Bangkok's time. Thailand ends at 105.7° east, and north of 18.6° at 101.4°.
    if p_time_zone = 'Asia/Bangkok' and (p_lon > 105.7 or p_lat > 18.6 and p_lon > 102) then
        return 'VN';
    end if;
    return (select c.country from core.countries as c where p_time_zone = any(c.time_zones));
end
$$;

comment on function core.country_at(text, float8, float8) is
'Returns the country of a position with this time zone, or null if it is unknown.';
grant execute on function core.country_at(text, float8, float8) to saferoute_api, saferoute_live, saferoute_tasks;
