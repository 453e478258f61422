create or replace function tasks.begin_outbound(
    p_service text, p_account text, p_is_alarm boolean, p_within interval, p_patience interval default '0',
    p_per_second float8 default null, p_burst float8 default 1, p_cost integer default 1, p_at_once integer default null
) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- An operator may be deleting the service's row. An alert is then sent without the circuit breaker.
set lock_timeout = '400 ms'
as $$
declare
    v_now constant timestamptz := clock_timestamp();
    v_state core.outbound_services;
    v_try_id uuid;
    v_call_id uuid;
    v_why text;
    v_soonest interval;
    v_wait interval := '0';
begin
    -- A crash would lose only rate-limiter state, so the commit need not wait for a standby.
    perform set_config('synchronous_commit', 'off', true);
    select s.* into v_state from core.outbound_services as s where s.service = p_service and s.account = p_account;
    if v_state.limited_until between v_now and v_now + interval '1 hour' and not p_is_alarm then
        return core.outbound_rejection(p_service, p_account, p_is_alarm, 'limit', v_state.limited_until - v_now, p_per_second);
    end if;
    if v_state.opened_at is not null then
        select t.try_id, t.wait into v_try_id, v_soonest from core.claim_trial_request(p_service, p_account, p_is_alarm) as t;
        if v_soonest is not null then
            return core.outbound_rejection(p_service, p_account, p_is_alarm, 'down', v_soonest, p_per_second);
        end if;
    end if;
    if p_at_once is not null then
        perform pg_advisory_xact_lock(hashtextextended(concat_ws(' ', 'saferoute outbound', p_service, p_account), 0));
        delete from core.outbound_calls as c where c.service = p_service and c.account = p_account and c.ends_by <= v_now;
        if (select count(*) from core.outbound_calls as c where c.service = p_service and c.account = p_account) >= p_at_once then
            v_why := 'busy';
            v_soonest := '0.5 s';
        end if;
    end if;
    if v_why is null and p_per_second is not null then
        select t.wait, t.retry_after into v_wait, v_soonest
        from core.reserve_rate_limit_slot(
            p_service, p_account, case when p_is_alarm then 'alarm' else 'others' end,
            p_per_second, p_burst, p_cost, p_patience
        ) as t;
        if v_wait is null then
            v_why := 'limit';
        end if;
    end if;
    if v_why is not null then
        -- If this rejected request was chosen as the circuit breaker's trial request, release the trial so that the
        -- next request can take it.
        update core.outbound_services as s set tried_at = null, try_id = null
        where s.service = p_service and s.account = p_account and s.try_id = v_try_id;
        return core.outbound_rejection(p_service, p_account, p_is_alarm, v_why, v_soonest, p_per_second);
    end if;
    if p_at_once is not null then
        v_call_id := coalesce(v_try_id, gen_random_uuid());
        insert into core.outbound_calls (call_id, service, account, ends_by)
        values (v_call_id, p_service, p_account, v_now + v_wait + p_within);
    end if;
    return json_build_object(
        'call_id', coalesce(v_call_id, v_try_id),
        'wait_s', extract(epoch from v_wait),
        'is_trial', v_try_id is not null,
        'is_noted', v_call_id is not null or v_try_id is not null or coalesce(v_state.failures, 0) > 0
    );
end
$$;

comment on function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) is
'Asks the circuit breaker and the rate limiter whether a request may be sent to an external service. p_within is the request''s timeout, and p_patience is the longest that the caller will wait before sending. p_per_second (null for no limit) and p_burst define the rate limit, and the request counts as p_cost requests against it. p_at_once limits the concurrent requests of all processes. If the request is allowed, returns call_id, wait_s (the seconds to wait before sending), is_trial (the breaker is open, and this request tests the service) and is_noted. The caller must report every failure to tasks.end_outbound. It need report a success only if is_noted is true, which means that there is stored state to clear. If the request is rejected, returns retry_after_s and "refused", which is "down" (the breaker is open), "limit" (our rate limit or the service''s) or "busy" (too many concurrent requests).';
alter function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) owner to saferoute_tasks;
grant execute on function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) to worker, authenticator;
