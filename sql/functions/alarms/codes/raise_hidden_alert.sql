create or replace function core.raise_hidden_alert(p_user_id uuid, p_journey_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_call core.alerts;
    v_read record;
begin
    perform core.enqueue_task('alarm', 'escalate', '[]', '0', 'call');
    perform core.apply_alert_event(a, 'called', 'walker') from core.open_duress_alerts(p_user_id) as a;
    if found then
        return;
    end if;
    select core.uuid_v7(), p_user_id, p_journey_id, 'sos', true, false, clock_timestamp()
    into v_call.alert_id, v_call.user_id, v_call.journey_id, v_call.cause, v_call.is_silent, v_call.is_drill, v_call.raised_at;
    select r.* into v_read from core.checked_sos_call(v_call, null, null, '{}') as r;
    perform core.open_alert(v_read.call, 'duress_code', v_read.position_from, '{}');
end
$$;

comment on function core.raise_hidden_alert(uuid, uuid) is
'Opens a duress alert for a walker who has entered the duress code. If she already has one, its contacts are warned again. A worker sends its messages, so that the call takes about as long as with the cancel code.';
grant execute on function core.raise_hidden_alert(uuid, uuid) to saferoute_api;
