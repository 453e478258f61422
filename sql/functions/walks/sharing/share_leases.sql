create or replace function live.share_leases(p_share_ids uuid[], p_journey_ids uuid[]) returns float8[]
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return array(
        select (
            select
                date_part('epoch', case
                    -- core.share_closes_at costs ten times as much, and after a failover all links are checked at once.
                    when num_nonnulls(s.revoked_at, j.ended_at, j.erasing_since, w.ended_at) = 0 then s.expires_at
                    else core.share_closes_at(s)
                end)
            from core.journey_shares as s
            inner join core.journeys as j on s.journey_id = j.journey_id
            left join core.watches as w on s.journey_id = w.journey_id
            where s.share_id = u.share_id and s.journey_id = u.journey_id
        )
        from unnest(p_share_ids, p_journey_ids) with ordinality as u (share_id, journey_id, nth)
        order by u.nth
    );
end
$$;

comment on function live.share_leases(uuid[], uuid[]) is
'Returns for each share link the Unix time until which it shows its walk, unless live.changes_since reports that '
'walk. The time is null or past if the link is closed.';
alter function live.share_leases(uuid[], uuid[]) owner to saferoute_live;
grant execute on function live.share_leases(uuid[], uuid[]) to authenticator;
