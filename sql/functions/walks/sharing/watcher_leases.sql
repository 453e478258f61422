create or replace function live.watcher_leases(p_user_ids uuid[], p_journey_ids uuid[]) returns float8[]
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return array(
        select
            date_part('epoch', case
                when not live.may_watch(u.user_id, u.journey_id) then null
                when u.user_id = (select j.user_id from core.journeys as j where j.journey_id = u.journey_id)
                    then 'infinity'
                -- A contact watches only during an alert. That is rare, so asking again costs less than triggers on
                -- everything that consent depends on. With a poll every 2 s, her access ends within 10 s.
                else now() + interval '8 seconds'
            end)
        from unnest(p_user_ids, p_journey_ids) with ordinality as u (user_id, journey_id, nth)
        order by u.nth
    );
end
$$;

comment on function live.watcher_leases(uuid[], uuid[]) is
'Returns for each user the Unix time until which they may watch the walk without another check, unless '
'live.changes_since reports that walk. The time is null if they may not watch it.';
alter function live.watcher_leases(uuid[], uuid[]) owner to saferoute_live;
grant execute on function live.watcher_leases(uuid[], uuid[]) to authenticator;
