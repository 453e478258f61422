create or replace function core.attempt_delay(p_policy core.delivery_policies, p_attempts integer, p_retry_after_s float8) returns interval
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return greatest(
        -- Randomise the whole delay ("full jitter"), so that attempts that failed together are not retried together.
        random() * least(p_policy.longest_wait, p_policy.first_wait * power(2, least(p_attempts, 30) - 1)),
        -- Use CASE to keep a null p_retry_after_s null. least() would ignore the null and return the longest delay.
        case
            when p_retry_after_s is not null
                then make_interval(secs => least(p_retry_after_s, extract(epoch from p_policy.longest_retry_after)::float8))
        end
    );
end
$$;

comment on function core.attempt_delay(core.delivery_policies, integer, float8) is
'Returns the delay before the next attempt, after p_attempts attempts. The delay is random, with an upper bound that starts at first_wait and doubles with each attempt until it reaches longest_wait. It is at least the provider''s p_retry_after_s, which is capped at longest_retry_after.';
grant execute on function core.attempt_delay(core.delivery_policies, integer, float8) to saferoute_tasks;
