create or replace function ops.review_alerts(p_user_id uuid) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.apply_alert_event(a, 'consent_changed', 'contact') from core.alerts as a where a.user_id = p_user_id and a.ended_at is null;
    if found then
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end if;
end
$$;

comment on function ops.review_alerts(uuid) is
'Has a worker tell a new contact of the walker''s open alerts, and resume those whose last helper is gone. It is SECURITY DEFINER because the caller may be a contact, who cannot read those alerts.';
grant execute on function ops.review_alerts(uuid) to saferoute_api, saferoute_tasks;
