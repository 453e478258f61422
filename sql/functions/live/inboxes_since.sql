create or replace function live.inboxes_since(p_user_ids uuid[], p_seqs bigint[]) returns table (user_id uuid, sequence bigint, message text)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select s.user_id, s.sequence, s.message from core.inboxes_since(p_user_ids, p_seqs) as s
$$;

comment on function live.inboxes_since(uuid[], bigint[]) is
'Return each account''s inbox messages after its given sequence number, in order, at most 100 per account. A live gateway polls for all its clients with this one query.';
alter function live.inboxes_since(uuid[], bigint[]) owner to saferoute_live;
grant execute on function live.inboxes_since(uuid[], bigint[]) to authenticator;
