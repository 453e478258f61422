create or replace function core.joinable_alert(p_user_id uuid) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
begin
    select a.* into v_alert
    from core.alerts as a
    -- The condition on shown_ended_at skips alerts that were cancelled under duress. Adding an SOS call to such an
    -- alert would reveal that it is still open.
    where a.user_id = p_user_id and a.ended_at is null and a.shown_ended_at is null and not a.is_drill
        and (
            select s.sos_joins_within > '0' and greatest(a.raised_at, a.last_called_at) > clock_timestamp() - s.sos_joins_within
            from core.site as s
        )
    order by a.cause = 'sos' desc, a.raised_at desc
    limit 1
    for update;
    return v_alert;
end
$$;
comment on function core.joinable_alert(uuid) is
'Locks and returns the open alert into which a further SOS call of this user should be merged, or null if there is none. An alert is skipped if its newest SOS call is older than core.site.sos_joins_within, because the new call is then taken to be a separate incident.';
revoke all on function core.joinable_alert(uuid) from public;
grant execute on function core.joinable_alert(uuid) to saferoute_api, saferoute_tasks;
