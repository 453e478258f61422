create or replace function core.inboxes_since(p_user_ids uuid[], p_seqs bigint[])
returns table (user_id uuid, sequence bigint, message text)
language sql stable strict parallel safe security invoker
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

comment on function core.inboxes_since(uuid[], bigint[]) is
'Returns, for each user, the oldest 100 inbox entries after the given sequence number. The messages are in the form in which clients receive them.';
grant execute on function core.inboxes_since(uuid[], bigint[]) to saferoute_live;
