create or replace function core.next_trial_at(p_service text) returns timestamptz
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_pause constant interval := '2 seconds';
    v_wait interval;
begin
    select greatest(least(s.open_until, s.opened_at + c_pause), s.tried_at + c_pause) - clock_timestamp() into v_wait
    from core.outbound_services as s
    where s.service = p_service and s.account = '' and s.opened_at is not null;
    -- A longer wait comes from a former primary with a fast clock.
    if v_wait between '0' and c_pause then
        return clock_timestamp() + make_interval(
            secs => (core.outbound_rejection(p_service, '', true, 'down', v_wait, null) ->> 'retry_after_s')::float8
        );
    end if;
    return null;
end
$$;

comment on function core.next_trial_at(text) is
'Returns when an alert''s message should next try a service whose circuit breaker is open, or null if '
'core.claim_trial_request would let it try now.';
grant execute on function core.next_trial_at(text) to saferoute_tasks;
