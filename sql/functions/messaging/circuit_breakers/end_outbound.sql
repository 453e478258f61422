create or replace function tasks.end_outbound(
    p_service text, p_account text, p_call_id uuid, p_outcome text,
    p_error text default null, p_retry_after interval default null, p_longest interval default '5 s'
) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- An operator may be deleting the service's row. An alert is then sent without the circuit breaker.
set lock_timeout = '400 ms'
as $$
declare
    v_most_failures constant integer := 5;
    v_now constant timestamptz := clock_timestamp();
    v_pause interval := p_retry_after;
begin
    perform set_config('synchronous_commit', 'off', true);
    if p_outcome in ('answered', 'limited') then
        update core.outbound_services as s set
            failures = 0, failing_since = null, answered_at = v_now,
            openings = 0, opened_at = null, open_until = null, tried_at = null, try_id = null
        where s.service = p_service and s.account = p_account and (s.failures > 0 or s.opened_at is not null);
    elsif p_outcome = 'unused' then
        update core.outbound_services as s set tried_at = null, try_id = null
        where s.service = p_service and s.account = p_account and s.try_id = p_call_id;
    end if;
    if p_outcome in ('limited', 'failed') then
        if p_outcome = 'limited' and v_pause is null then
            v_pause := random() * p_longest;
        elsif v_pause > interval '1 hour' then
            v_pause := '1 hour';
        end if;
        insert into core.outbound_services as s (service, account, failures, failing_since, failed_at, error, limited_until)
        values (
            p_service, p_account, (p_outcome = 'failed')::integer, case p_outcome when 'failed' then v_now end, v_now,
            left(p_error, 200), v_now + v_pause
        )
        on conflict (service, account) do update set
            failures = s.failures + excluded.failures,
            failing_since = coalesce(s.failing_since, excluded.failing_since),
            failed_at = excluded.failed_at,
            error = excluded.error,
            limited_until = coalesce(excluded.limited_until, s.limited_until);
    end if;
    if p_outcome = 'failed' then
        update core.outbound_services as s set
            openings = s.openings + 1,
            opened_at = v_now,
            -- Exponential backoff with full jitter.
            open_until = v_now + random() * least(p_longest, interval '2 s' * power(2, least(s.openings, 20))),
            tried_at = null,
            try_id = null
        where s.service = p_service and s.account = p_account
            -- If the breaker is already open, extend the pause only if the trial request failed. Any other failed
            -- request began before the breaker opened, so it is no evidence that the service is still down.
            and (s.opened_at is null and s.failures >= v_most_failures or s.try_id = p_call_id);
    end if;
    delete from core.outbound_calls as c where c.call_id = p_call_id;
end
$$;

comment on function tasks.end_outbound(text, text, uuid, text, text, interval, interval) is
'Records the outcome of a call to an external service: answered (which includes a rejection of this one request), limited (the service rate-limits us), failed, or unused (the call was not made). p_retry_after is the pause that the service asked for. Five failures in a row open the circuit breaker for up to p_longest, after which one trial call is allowed. p_error must not contain an address.';
alter function tasks.end_outbound(text, text, uuid, text, text, interval, interval) owner to saferoute_tasks;
grant execute on function tasks.end_outbound(text, text, uuid, text, text, interval, interval) to worker, authenticator;
