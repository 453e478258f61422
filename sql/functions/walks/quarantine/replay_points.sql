create or replace function core.replay_points(p_reason text, p_limit integer default 1000) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_times tstzmultirange := core.period_times('core.journey_points');
begin
    return core.store_quarantined_points(array(
        select q.quarantine_id
        from core.point_quarantine as q
        where q.reason = p_reason
            -- Check for a partition before the expensive recheck, because many points may be older than the retention
            -- period and so have none.
            and coalesce(v_times @> q.recorded_at, true)
            and core.recheck_point(q, v_times) is null
        order by q.quarantine_id
        limit p_limit
        for update skip locked
    ));
end
$$;

comment on function core.replay_points(text, integer) is
'Stores up to p_limit points that were quarantined for p_reason and are now valid, oldest first. Returns how many left the quarantine; 0 means that no valid one is left. Several sessions may replay at once.';
