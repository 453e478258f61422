create or replace function live.open_share(p_token_digest bytea) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.open_share(p_token_digest)
$$;

comment on function live.open_share(bytea) is
'Look up a share link by the SHA-256 of its token. Returns {share_id, journey_id, precision, show_route, since_seq, expires_at}, or null if the link is unknown or closed. The link shows the path after since_seq.';
alter function live.open_share(bytea) owner to saferoute_live;
grant execute on function live.open_share(bytea) to authenticator;
