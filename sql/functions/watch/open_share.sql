create or replace function core.open_share(p_token_digest bytea) returns json
language plpgsql stable strict parallel safe security invoker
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

comment on function core.open_share(bytea) is
'Looks up a share link by its digest. Returns its walk, precision and period of validity, or null if the link is closed or unknown.';
grant execute on function core.open_share(bytea) to saferoute_live;
