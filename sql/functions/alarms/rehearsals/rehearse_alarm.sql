create or replace function tasks.rehearse_alarm() returns text
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '1ms'
as $$
declare
    v_alert_id constant uuid := gen_random_uuid();
    -- A provider of its own shares no limit, breaker or lock with real messages, or with other rehearsals.
    v_provider constant text := v_alert_id;
    v_walker json;
    v_claims json;
    v_claim json;
begin
    -- The transaction keeps nothing, so its commit need not wait for the disk or a standby.
    perform set_config('synchronous_commit', 'off', true);
    begin
        v_walker := ops.begin_rehearsal();
        perform core.raise_alert(
            v_alert_id, (v_walker ->> 'sub')::uuid, null, 'sos', (v_walker ->> 'lon')::float8,
            (v_walker ->> 'lat')::float8, 'Rehearsal', false, false
        );
        v_claims := tasks.claim_deliveries(
            (select min(d.delivery_id::text)::uuid from core.alert_deliveries as d where d.alert_id = v_alert_id)
        );
        for v_claim in select json_array_elements(v_claims) loop
            perform tasks.begin_outbound(v_provider, '', true, '1 s', '1 s', 1000);
            perform tasks.note_sent((v_claim ->> 'claim_id')::uuid, v_provider, v_claim ->> 'claim_id', 1);
        end loop;
        raise sqlstate 'SR180' using message = 'done';
    exception
        when sqlstate 'SR180' then return sqlerrm;
        when lock_not_available then return 'busy';
    end;
end
$$;

comment on function tasks.rehearse_alarm() is
'Does for a worker''s backend what core.rehearse_sos does for the lane''s: it raises an alert, claims its messages, '
'records them as sent, and rolls all that back. The messages never leave this function.';
alter function tasks.rehearse_alarm() owner to saferoute_tasks;
grant execute on function tasks.rehearse_alarm() to worker;
