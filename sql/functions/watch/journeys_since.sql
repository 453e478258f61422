create or replace function core.journeys_since(p_journey_ids uuid[], p_seqs bigint[])
returns table (journey_id uuid, seq bigint, message json)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select e.journey_id, e.seq, core.state_message(e)
from unnest(p_journey_ids, p_seqs) as u (journey_id, seq)
cross join lateral (
    select l.*
    from core.journey_events as l
    where l.journey_id = u.journey_id and l.seq > u.seq and l.event in ('state', 'eta')
    order by l.seq
    -- OFFSET 0 forces one index lookup per walk. Without it, the planner would choose a hash join that reads all
    -- events.
    offset 0
) as e
$$;

comment on function core.journeys_since(uuid[], bigint[]) is
'Returns the messages that watchers of the given walks have not seen yet. For each walk, these are the changes of state and of expected arrival whose sequence number is above that walk''s entry in p_seqs, in order.';
grant execute on function core.journeys_since(uuid[], bigint[]) to saferoute_live;
