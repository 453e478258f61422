create or replace function live.share_end(p_token_digest bytea) returns text
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
select case
    -- Never reveal that a link was revoked: that could endanger a walker who was forced to share.
    when core.share_closes_at(s) < least(s.expires_at, s.revoked_at) and w.reason is distinct from 'given_up' then 'ended'
    else 'closed'
end
from core.journey_shares as s
left join core.watches as w on s.journey_id = w.journey_id
where s.digest = p_token_digest and not coalesce(core.share_closes_at(s) > now(), false)
$$;

comment on function live.share_end(bytea) is
'Returns why a share link is closed: "ended" if the walk ended while the link was valid, or "closed" if the link expired or was revoked. Returns null if the link is open or unknown.';
alter function live.share_end(bytea) owner to saferoute_live;
grant execute on function live.share_end(bytea) to authenticator;
