create or replace function core.lock_alert(p_alert_id uuid) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_walker(a.user_id) from core.alerts as a where a.alert_id = p_alert_id;
    return (select a from core.alerts as a where a.alert_id = p_alert_id);
end
$$;

comment on function core.lock_alert(uuid) is
'Locks the walker of an alert, and returns the alert as it is then. Returns null if there is no such alert.';
grant execute on function core.lock_alert(uuid) to saferoute_api, saferoute_tasks;
