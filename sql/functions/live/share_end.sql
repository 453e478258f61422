create or replace function live.share_end(p_token_digest bytea) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.share_end(p_token_digest)
$$;

comment on function live.share_end(bytea) is
'Return why a link no longer works, given the SHA-256 of its token: ended (the walk is over) or closed (expired or revoked). Returns null if the link is unknown or still works.';
alter function live.share_end(bytea) owner to saferoute_live;
grant execute on function live.share_end(bytea) to authenticator;
