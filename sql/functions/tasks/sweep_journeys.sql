create or replace function tasks.sweep_journeys(p_now timestamptz default null, p_limit integer default 100) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.sweep_journeys(p_now, p_limit)
$$;

comment on function tasks.sweep_journeys(timestamptz, integer) is
'Checks the watched walks whose next check is due. Returns {looked, changed, failed, is_more}: how many walks were checked, how many changed, how many checks failed, and whether more may be due. Repeat the call while is_more is true, then call tasks.sound_alarm until it returns null. The batch is small, because an SOS from one of its walkers waits for it. Tests can override the time with p_now.';
alter function tasks.sweep_journeys(timestamptz, integer) owner to saferoute_tasks;
grant execute on function tasks.sweep_journeys(timestamptz, integer) to worker;
