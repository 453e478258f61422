create or replace function ops.verify_alert_chain(
    p_alert_id uuid default null
) returns table (alert_id uuid, number integer, problem text)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select p.alert_id, p.number, p.problem from core.alert_problems(p_alert_id) as p
$$;

comment on function ops.verify_alert_chain(uuid) is
'Returns the alert events that were changed, inserted or removed after they were written, for one alert or for all. No rows means that the ledger is intact. It reads every event.';
grant execute on function ops.verify_alert_chain(uuid) to operator;
