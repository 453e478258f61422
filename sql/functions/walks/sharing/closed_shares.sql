create or replace function live.closed_shares(p_share_ids uuid[]) returns setof uuid
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
select u.share_id
from unnest(p_share_ids) as u (share_id)
-- First make a cheap test that recognises most open links: the link has not expired or been revoked, and its walk has
-- not ended. core.share_closes_at is called only for links that fail this test, because it costs ten times as much and
-- the live gateways check all their links every two seconds.
left join lateral (
    select
        s as share,
        s.expires_at > now() and s.revoked_at is null and (
            select j.ended_at is null and j.erasing_since is null from core.journeys as j where j.journey_id = s.journey_id
        ) and (
            select w.ended_at from core.watches as w where w.journey_id = s.journey_id
        ) is null as is_plainly_open
    from core.journey_shares as s
    where s.share_id = u.share_id
    offset 0
) as l on true
where case when l.is_plainly_open then false else not coalesce(core.share_closes_at(l.share) > now(), false) end
$$;

comment on function live.closed_shares(uuid[]) is
'Returns those of the given share ids whose links no longer work, because the link has expired or was revoked, or because the walk is over.';
alter function live.closed_shares(uuid[]) owner to saferoute_live;
grant execute on function live.closed_shares(uuid[]) to authenticator;
