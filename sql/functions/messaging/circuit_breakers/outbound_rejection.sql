create or replace function core.outbound_rejection(
    p_service text, p_account text, p_is_alarm boolean, p_why text, p_soonest interval, p_per_second float8
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_longest constant interval := '1 min';
    v_step constant interval := make_interval(secs => 1 / coalesce(p_per_second, 50));
    v_now timestamptz := clock_timestamp();
    v_at timestamptz := v_now + p_soonest;
begin
    insert into core.outbound_turns as t (service, account, lane, turns, taken_at)
    values (p_service, p_account, case when p_is_alarm then 'alarm again' else 'others again' end, array[v_at], v_now)
    on conflict (service, account, lane) do update set
        turns = array[case
            -- Each rejected request gets a retry time one step after the previous request's. If the next minute is
            -- already full, stop advancing: the code below then picks a random time within that minute.
            when t.turns[1] between v_at + v_longest and v_at + v_longest + v_step then t.turns[1]
            when t.turns[1] between v_at - v_step and v_at + v_longest then t.turns[1] + v_step
            else v_at
        end],
        taken_at = v_now
    returning t.turns[1] into v_at;
    if v_at > v_now + p_soonest + v_longest then
        v_at := v_now + p_soonest + random() * v_longest;
    end if;
    return json_build_object('refused', p_why, 'retry_after_s', round(extract(epoch from v_at - v_now), 3));
end
$$;

comment on function core.outbound_rejection(text, text, boolean, text, interval, float8) is
'Builds the rejection of a request to an external service, with its retry_after_s. Retries are spaced out from p_soonest on, at p_per_second (or 50 a second if the service has no limit), so that the waiting requests do not all retry at the same moment.';
grant execute on function core.outbound_rejection(text, text, boolean, text, interval, float8) to saferoute_tasks;
