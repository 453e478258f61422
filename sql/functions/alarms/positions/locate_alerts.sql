create or replace function core.locate_alerts(p_user_id uuid, p_points json) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
begin
    for v_alert in
        select a.* from core.alerts as a
        where
            a.user_id = p_user_id and a.ended_at is null and a.cause = 'sos' and not a.is_duress and not a.is_drill
            and coalesce(core.is_late(a.position_at, core.called_at(a)), true)
            and core.located_at(a.alert_id) is null
    loop
        -- An app may first send the last position that it knew, which is no news.
        continue when not exists (
            select from core.judge_alert_points(p_points) as p
            where p.reason is null and not core.is_late(p.recorded_at, core.called_at(v_alert))
        );
        perform core.lock_walker(p_user_id);
        continue when core.located_at(v_alert.alert_id) is not null;
        perform core.add_alert_positions(p_user_id, p_points);
        perform core.apply_alert_event(v_alert, 'located', 'device');
        perform core.enqueue_task('alarm', 'escalate', '[]');
    end loop;
end
$$;

comment on function core.locate_alerts(uuid, json) is
'Gives an SOS that came without a fresh position its first one, from points as in core.record_points. Contacts whose '
'message lacked it then get one more. It is no new call, so it adds no bad news and restarts no escalation.';
grant execute on function core.locate_alerts(uuid, json) to saferoute_api, saferoute_tasks;
