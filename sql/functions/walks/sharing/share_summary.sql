create or replace function core.share_summary(p_share core.journey_shares) returns json
language plpgsql stable parallel safe security invoker
as $$
begin
    return json_build_object(
        'share_id', p_share.share_id,
        'journey_id', p_share.journey_id,
        'precision', p_share.precision,
        'show_route', p_share.show_route,
        'created_at', p_share.created_at,
        'expires_at', p_share.expires_at,
        'revoked_at', p_share.revoked_at,
        'is_open', coalesce(core.share_closes_at(p_share) > now(), false)
    );
end
$$;

comment on function core.share_summary(core.journey_shares) is
'Returns a share link as JSON for its walker. It omits the token, which is shown only on creation. is_open is true while the link shows the walk.';
grant execute on function core.share_summary(core.journey_shares) to saferoute_api;
