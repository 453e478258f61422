create or replace function core.share_closes_at(p_share core.journey_shares) returns timestamptz
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The link stays open for ten more minutes. That is long enough for watchers to see the arrival, but too short to keep
    -- tracking the walker.
    return (
        select least(p_share.expires_at, p_share.revoked_at, core.walk_ended_at(j) + interval '10 minutes')
        from core.journeys as j
        where j.journey_id = p_share.journey_id and j.erasing_since is null
    );
end
$$;

comment on function core.share_closes_at(core.journey_shares) is
'Returns when a share link closes: at its expiry, at its revocation, or ten minutes after the walk has ended. Returns null if the walk was deleted.';
grant execute on function core.share_closes_at(core.journey_shares) to saferoute_api, saferoute_live;
