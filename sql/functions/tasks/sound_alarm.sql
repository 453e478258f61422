create or replace function tasks.sound_alarm(p_now timestamptz default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.sound_alarm(p_now)
$$;

comment on function tasks.sound_alarm(timestamptz) is
'Raises the alert for one watched walk whose alarm tasks.sweep_journeys found to be due. It handles only one walk per call, so that each alert has its own transaction. Returns {journey_id, alert_id}, or null if no alarm is due. Tests can override the time with p_now.';
alter function tasks.sound_alarm(timestamptz) owner to saferoute_tasks;
grant execute on function tasks.sound_alarm(timestamptz) to worker;
