create or replace function core.lamps_off(p_city_ids integer[], p_at timestamptz, p_duration interval) returns text[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_when core.time_window;
begin
    -- Most maps have no lamps with hours.
    perform from core.lamp_schedules as s where s.city_id = any(p_city_ids);
    if not found then
        return '{}';
    end if;
    v_when := core.walk_minutes(p_city_ids[1], p_at, p_duration);
    return array(
        select s.lamp_hours from core.lamp_schedules as s
        where s.city_id = any(p_city_ids) and s.month = v_when.month and s.unlit && v_when.minutes
        order by s.lamp_hours
    );
end
$$;

comment on function core.lamps_off(integer[], timestamptz, interval) is
'Returns the lamp_hours of the ways that are dark at any time of a walk that starts at p_at.';
grant execute on function core.lamps_off(integer[], timestamptz, interval) to saferoute_api, saferoute_tasks;
