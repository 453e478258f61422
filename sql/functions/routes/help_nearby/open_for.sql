create or replace function core.open_for(p_place core.places, p_local timestamp) returns integer
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_monday constant timestamp := date_trunc('week', p_local);
    v_minute constant integer := floor(extract(epoch from p_local - v_monday) / 60)::integer;
    v_week constant integer := (v_monday::date - p_place.first_week) / 7 + 1;
    v_this constant integer := case when v_week is null then 1 else p_place.week_schedules[v_week] end;
    v_next constant integer := case when v_week is null then 1 else p_place.week_schedules[v_week + 1] end;
    v_until integer;
begin
    if p_place.open_minutes[v_this] is null or p_place.unknown_minutes[v_this] @> v_minute then
        return null;
    elsif not p_place.open_minutes[v_this] @> v_minute then
        return 0;
    end if;
    v_until := lower(int4multirange(int4range(v_minute, null)) - p_place.open_minutes[v_this]);
    if v_until = 10080 then
        -- The place is still open at the end of the week (Sunday midnight), so add the minutes that it stays open from
        -- Monday 00:00.
        v_until := v_until + lower(int4multirange(int4range(0, null)) - coalesce(p_place.open_minutes[v_next], '{}'));
    end if;
    return v_until - v_minute;
end
$$;

comment on function core.open_for(core.places, timestamp) is
'Returns how many more minutes a place is open at a local time: 0 if it is closed, 10,080 or more if it does not close within a week, and null if its hours at that time are unknown.';
grant execute on function core.open_for(core.places, timestamp) to saferoute_api;
