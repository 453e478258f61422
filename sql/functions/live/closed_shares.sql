create or replace function live.closed_shares(p_share_ids uuid[]) returns setof uuid
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.closed_shares(p_share_ids)
$$;

comment on function live.closed_shares(uuid[]) is
'Returns those of the given share ids whose links no longer work, because the link has expired or was revoked, or because the walk is over.';
alter function live.closed_shares(uuid[]) owner to saferoute_live;
grant execute on function live.closed_shares(uuid[]) to authenticator;
