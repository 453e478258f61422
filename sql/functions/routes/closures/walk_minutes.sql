create or replace function core.walk_minutes(p_city_id integer, p_at timestamptz, p_duration interval)
returns core.time_window
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_week constant integer := 7 * 1440;
    v_minutes constant integer := ceil(date_part('epoch', p_duration) / 60);
    v_clock constant timestamp := (select p_at at time zone c.time_zone from core.cities as c where c.city_id = p_city_id);
    v_begin constant integer := extract(isodow from v_clock)::integer * 1440 - 1440
    + extract(hour from v_clock)::integer * 60 + extract(minute from v_clock)::integer;
    v_since_1970 constant integer := least(greatest(floor(extract(epoch from v_clock) / 60), 2 * v_week), 2e9);
begin
    return (extract(month from v_clock)::integer, int4multirange(
        int4range(v_begin, least(v_week, v_begin + v_minutes), '[]'), int4range(0, greatest(0, v_begin + v_minutes - v_week)),
        int4range(v_since_1970, v_since_1970 + v_minutes, '[]')));
end
$$;

comment on function core.walk_minutes(integer, timestamptz, interval) is
'Returns the local time of a walk that starts at p_at. Its minutes are counted both since Monday 00:00 and since 1970.';
grant execute on function core.walk_minutes(integer, timestamptz, interval) to saferoute_api, saferoute_tasks;
