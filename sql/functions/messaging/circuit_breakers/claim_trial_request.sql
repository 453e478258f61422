create or replace function core.claim_trial_request(p_service text, p_account text, p_is_alarm boolean, out try_id uuid, out wait interval)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_now constant timestamptz := clock_timestamp();
    -- The longest that an open circuit breaker blocks trial requests. An alert may try the service after 2 s, even if
    -- other calls must wait longer.
    v_longest constant interval := case when p_is_alarm then '2 s' else '1 day' end;
    -- Allow a new trial request after this long, even if the previous one has not ended. Otherwise one hanging request
    -- would keep the breaker open after the service has recovered.
    v_alone constant interval := case when p_is_alarm then '2 s' else '5 s' end;
    v_state core.outbound_services;
begin
    -- Timestamps over 5 s in the future come from a former primary with a fast clock, and are ignored.
    update core.outbound_services as s
    set tried_at = v_now, try_id = gen_random_uuid()
    where s.service = p_service and s.account = p_account
        and v_now not between s.opened_at - interval '5 s' and least(s.open_until, s.opened_at + v_longest)
        and (s.tried_at is null or v_now not between s.tried_at - interval '5 s' and s.tried_at + v_alone)
    returning s.try_id into try_id;
    if found then
        return;
    end if;
    select s.* into v_state from core.outbound_services as s where s.service = p_service and s.account = p_account;
    if v_state.opened_at is not null then
        wait := greatest(interval '0.5 s', least(v_state.open_until, v_state.opened_at + v_longest) - v_now);
    end if;
end
$$;

comment on function core.claim_trial_request(text, text, boolean) is
'Asks for permission to send a trial request to a service whose circuit breaker is open. One caller gets a try_id and may send. The other callers get the time to wait. Both outputs are null if the breaker has closed again. No other trial is allowed for 5 s, except that alerts get a new trial at least every 2 s.';
grant execute on function core.claim_trial_request(text, text, boolean) to saferoute_tasks;
