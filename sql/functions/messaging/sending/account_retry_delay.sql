create or replace function core.account_retry_delay(p_policy core.delivery_policies, p_waited interval, p_retry_after_s float8) returns interval
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select least(p_policy.longest_retry_after, greatest(p_policy.first_wait, make_interval(secs => p_retry_after_s), p_waited / 10))
$$;

comment on function core.account_retry_delay(core.delivery_policies, interval, float8) is
'Returns the retry delay for a message that the provider rejected because of a problem with our account. Such attempts are not counted, so the delay cannot grow with the attempt count. Instead it is a tenth of the time that the message has waited so far. It is at least the policy''s first_wait and p_retry_after_s, and at most the policy''s longest_retry_after.';
grant execute on function core.account_retry_delay(core.delivery_policies, interval, float8) to saferoute_tasks;
