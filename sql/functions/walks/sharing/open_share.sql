create or replace function live.open_share(p_token_digest bytea) returns json
language plpgsql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return (
        select json_build_object(
            'share_id', s.share_id,
            'journey_id', s.journey_id,
            'precision', s.precision,
            'show_route', s.show_route,
            'since_seq', core.microseconds(s.created_at),
            'expires_at', c.closes_at,
            'is_use_recorded', coalesce(s.opened_at > now() - interval '5 minutes', false)
        )
        from core.journey_shares as s
        cross join lateral (select core.share_closes_at(s) as closes_at) as c
        where s.digest = p_token_digest and c.closes_at > now()
    );
end
$$;

comment on function live.open_share(bytea) is
'Look up a share link by the SHA-256 of its token. Returns {share_id, journey_id, precision, show_route, since_seq, expires_at}, or null if the link is unknown or closed. The link shows the path after since_seq.';
alter function live.open_share(bytea) owner to saferoute_live;
grant execute on function live.open_share(bytea) to authenticator;
