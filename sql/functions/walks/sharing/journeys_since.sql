create or replace function live.journeys_since(p_journey_ids uuid[], p_seqs bigint[]) returns table (journey_id uuid, seq bigint, message json)
language sql stable strict parallel safe security definer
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

comment on function live.journeys_since(uuid[], bigint[]) is
'Return each journey''s state changes after the sequence number (seq) given for it, in order, as messages for watchers. Pass the seq of a state change, not of a position, because positions are numbered by the phone''s clock and state changes by the server''s.';
alter function live.journeys_since(uuid[], bigint[]) owner to saferoute_live;
grant execute on function live.journeys_since(uuid[], bigint[]) to authenticator;
