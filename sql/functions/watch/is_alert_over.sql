create or replace function core.is_alert_over(p_alert_id uuid) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- An alert that was erased with its user also counts as over.
select not exists (
    select from core.alerts as a
    where a.alert_id = p_alert_id and a.ended_at is null and a.shown_ended_at is null
)
$$;

comment on function core.is_alert_over(uuid) is
'Returns whether an alert has ended, or only appears to have ended because the walker was forced to cancel it (under duress). Both cases must look the same to somebody standing beside the walker.';
revoke all on function core.is_alert_over(uuid) from public;
grant execute on function core.is_alert_over(uuid) to saferoute_tasks;
