create or replace function core.open_for(p_open_minutes int4multirange[], p_local timestamp) returns integer
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_week constant int4multirange := p_open_minutes[least(extract(month from p_local)::integer, cardinality(p_open_minutes))];
    v_minute constant integer := floor(extract(epoch from p_local - date_trunc('week', p_local)) / 60)::integer;
    v_until integer;
begin
    if not v_week @> v_minute then
        return 0;
    end if;
    v_until := lower(int4multirange(int4range(v_minute, null)) - v_week);
    if v_until = 10080 then
        -- The place is still open at the end of the week (Sunday midnight), so add the minutes that it stays open from
        -- Monday 00:00.
        v_until := v_until + lower(int4multirange(int4range(0, null)) - v_week);
    end if;
    return v_until - v_minute;
end
$$;

comment on function core.open_for(int4multirange[], timestamp) is
'Returns how many more minutes a place with these core.places.open_minutes is open at a local time: 0 if it is closed, 10,080 or more if it never closes, and null if its hours are unknown.';
revoke all on function core.open_for(int4multirange[], timestamp) from public;
grant execute on function core.open_for(int4multirange[], timestamp) to saferoute_api;
