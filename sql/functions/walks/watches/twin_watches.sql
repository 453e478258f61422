create or replace function core.twin_watches(p_watch core.watches) returns setof core.watches
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- PostgreSQL would plan the query on every call, which costs many times as much as running it. The plan is kept, so it
-- must use the index even if it is made while the table is still small.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
begin
    return query
    select w.* from core.watches as w
    where w.user_id = p_watch.user_id and w.journey_id <> p_watch.journey_id
        and w.ended_at is null and w.state <> 'planned'
        and core.metres_apart(st_transform(w.destination_m, 4326), st_transform(p_watch.destination_m, 4326)) <= 100
        -- A walk that began after she had got there is a new one.
        and w.starts_at <= least(p_watch.arriving_since, p_watch.ended_at, 'infinity')
    order by w.created_at;
end
$$;

comment on function core.twin_watches(core.watches) is
'Returns the walker''s other running watches with the same destination. They watch the same walk, which she has started again on another device.';
grant execute on function core.twin_watches(core.watches) to saferoute_api, saferoute_tasks;
