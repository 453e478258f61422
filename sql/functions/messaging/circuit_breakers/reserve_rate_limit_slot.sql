create or replace function core.reserve_rate_limit_slot(
    p_service text, p_account text, p_lane text, p_per_second float8, p_burst float8, p_cost integer, p_patience interval,
    out wait interval, out retry_after interval
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_burst constant integer := greatest(1, floor(p_burst));
    -- Cap the cost at the burst size. A request that counted for more would never fit in the rate limit's window.
    v_cost constant integer := least(greatest(1, p_cost), v_burst);
    v_now timestamptz;
    v_lane core.outbound_turns;
    v_turn timestamptz;
begin
    loop
        select t.* into v_lane from core.outbound_turns as t
        where t.service = p_service and t.account = p_account and t.lane = p_lane
        for update;
        exit when found;
        insert into core.outbound_turns (service, account, lane) values (p_service, p_account, p_lane) on conflict do nothing;
    end loop;
    v_now := clock_timestamp(); -- Read the clock after waiting for the lock.
    if v_lane.taken_at > v_now + interval '5 s' then
        -- The last reservation is dated in the future, so it was made on a former primary whose clock was fast. Discard
        -- the reserved send times (turns).
        v_lane.turns := '{}';
    end if;
    v_turn := greatest(
        v_now,
        -- The request may be sent once enough earlier turns (reserved send times) have left the sliding window. If the
        -- window has room already, this array element is null and greatest() ignores it.
        v_lane.turns[cardinality(v_lane.turns) - v_burst + v_cost] + make_interval(secs => v_burst / p_per_second)
    );
    wait := v_turn - v_now;
    if wait > p_patience then
        retry_after := wait - p_patience;
        wait := null;
        return;
    end if;
    v_lane.turns := v_lane.turns || array_fill(v_turn, array[v_cost]);
    update core.outbound_turns as t
    set turns = v_lane.turns[greatest(1, cardinality(v_lane.turns) - v_burst + 1):], taken_at = v_now
    where t.service = p_service and t.account = p_account and t.lane = p_lane;
end
$$;

comment on function core.reserve_rate_limit_slot(text, text, text, float8, float8, integer, interval) is
'Applies a sliding-window rate limit that all processes share. It reserves the next turn, which is the time at which one request may be sent, and returns the wait until then. Each value of p_lane has its own limit, which keeps alerts apart from other requests. If the wait would exceed p_patience, it reserves nothing and returns retry_after. Any window of p_burst / p_per_second seconds has at most p_burst turns.';
grant execute on function core.reserve_rate_limit_slot(text, text, text, float8, float8, integer, interval) to saferoute_tasks;
