create or replace function ops.resolve_alert(p_alert_id uuid) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_alert_id);
begin
    perform core.limit_idle_time();
    if v_alert.alert_id is null or v_alert.ended_at is not null then
        return false;
    end if;
    perform core.apply_alert_event(v_alert, 'resolved', 'operator');
    perform core.enqueue_task('alarm', 'escalate', '[]');
    return true;
end
$$;

comment on function ops.resolve_alert(uuid) is
'Closes an open alert (ops.open_alerts) in the operator''s name. Its contacts are told so, and are asked to check on the walker. Returns false if there is no such open alert.';
grant execute on function ops.resolve_alert(uuid) to operator;
