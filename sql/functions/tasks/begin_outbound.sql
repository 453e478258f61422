create or replace function tasks.begin_outbound(
    p_service text, p_account text, p_is_alarm boolean, p_within interval, p_patience interval default '0',
    p_per_second float8 default null, p_burst float8 default 1, p_cost integer default 1, p_at_once integer default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.begin_outbound(p_service, p_account, p_is_alarm, p_within, p_patience, p_per_second, p_burst, p_cost, p_at_once)
$$;

comment on function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) is
'Asks the circuit breaker and the rate limiter whether an external service may be called. If so, returns call_id, wait_s and is_noted. Otherwise returns retry_after_s and the field "refused" (down, limit or busy). core.begin_outbound explains the arguments and these fields.';
alter function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) owner to saferoute_tasks;
grant execute on function tasks.begin_outbound(text, text, boolean, interval, interval, float8, float8, integer, integer) to worker, authenticator;
