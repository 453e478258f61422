create or replace function tasks.confirm_tracker_sos(p_digest bytea, p_alert json) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_alert_id uuid := p_alert ->> 'alert_id';
    v_user_id uuid;
begin
    update core.trackers as t set confirmed_sos_id = v_alert_id, confirmed_at = clock_timestamp()
    where t.digest = p_digest and p_alert ->> 'ended_at' is null and t.confirmed_sos_id is distinct from v_alert_id
        and coalesce(t.confirmed_at < greatest((p_alert ->> 'received_at')::timestamptz, now() - interval '1 minute'), true)
    returning t.user_id into v_user_id;
    if found then
        perform core.notify_walker_urgently(
            v_user_id,
            case when (p_alert ->> 'told')::integer > 0 then 'sos_received' else 'sos_without_contacts' end,
            jsonb_build_object(
                'expires_at', now() + interval '15 minutes',
                'event', jsonb_build_object('type', 'sos_received', 'alert_id', v_alert_id, 'told', p_alert -> 'told')
            ),
            'first'
        );
    end if;
end
$$;

comment on function tasks.confirm_tracker_sos(bytea, json) is
'Notifies the owner of a tracker that its SOS has arrived. It confirms each alert only once, and sends at most one confirmation a minute if the button is pressed repeatedly. p_alert is the result of core.raise_tracker_sos. That is the alert as the walker may see it, so a confirmation never reveals that an alert is still open after a cancellation with the duress code. Call it in a separate transaction from the SOS, so that it can never delay the alert.';
alter function tasks.confirm_tracker_sos(bytea, json) owner to saferoute_tasks;
grant execute on function tasks.confirm_tracker_sos(bytea, json) to authenticator;
