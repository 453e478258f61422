create or replace function live.inboxes_since(p_user_ids uuid[], p_seqs bigint[]) returns table (user_id uuid, sequence bigint, message text)
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
select e.user_id, e.sequence, e.message::text
from unnest(p_user_ids, p_seqs) as u (user_id, seq)
cross join lateral (
    select i.*
    from core.inbox_entries as i
    where i.user_id = u.user_id and i.sequence > u.seq
    order by i.sequence
    limit 100
) as e
$$;

comment on function live.inboxes_since(uuid[], bigint[]) is
'Return each account''s inbox messages after its given sequence number, in order, at most 100 per account. A live gateway polls for all its clients with this one query.';
alter function live.inboxes_since(uuid[], bigint[]) owner to saferoute_live;
grant execute on function live.inboxes_since(uuid[], bigint[]) to authenticator;
