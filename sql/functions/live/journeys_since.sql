create or replace function live.journeys_since(p_journey_ids uuid[], p_seqs bigint[]) returns table (journey_id uuid, seq bigint, message json)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select s.journey_id, s.seq, s.message from core.journeys_since(p_journey_ids, p_seqs) as s
$$;

comment on function live.journeys_since(uuid[], bigint[]) is
'Return each journey''s state changes after the sequence number (seq) given for it, in order, as messages for watchers. Pass the seq of a state change, not of a position, because positions are numbered by the phone''s clock and state changes by the server''s.';
alter function live.journeys_since(uuid[], bigint[]) owner to saferoute_live;
grant execute on function live.journeys_since(uuid[], bigint[]) to authenticator;
