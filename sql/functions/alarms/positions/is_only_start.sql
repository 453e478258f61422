create or replace function core.is_only_start(p_alert core.alerts, p_point core.journey_points) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_walk constant jsonb := p_alert.kept_facts -> 'walk';
    v_started_at constant timestamptz := v_walk ->> 'started_at';
begin
    -- Without a destination this is a timer, and she may well be where she set it.
    if (p_point.recorded_at < v_started_at + interval '2 minutes' and v_walk ->> 'destination' is not null) is not true
    then
        return false;
    end if;
    return coalesce(
        core.metres_apart(p_point.geom, st_point((v_walk #>> '{start,0}')::float8, (v_walk #>> '{start,1}')::float8, 4326)) < 100
        -- A position that was measured when the alert began is where help is needed, even at the start.
        and not (p_point.recorded_at <> v_started_at and p_point.recorded_at > core.called_at(p_alert) - interval '1 minute'),
        false
    );
end
$$;

comment on function core.is_only_start(core.alerts, core.journey_points) is
'Returns whether a position of an open alert shows only where the walk began, so that nobody must be sent there. An alert without a position falls back on the start, and a phone that was locked after setting out has sent only positions from there.';
grant execute on function core.is_only_start(core.alerts, core.journey_points) to saferoute_api, saferoute_tasks;
