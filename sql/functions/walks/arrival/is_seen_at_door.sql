create or replace function core.is_seen_at_door(p_watch core.watches) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        select from core.twin_watches(p_watch) as t
        where t.arriving_since is not null and coalesce(t.located_at > p_watch.located_at, true)
    );
end
$$;

comment on function core.is_seen_at_door(core.watches) is
'Returns whether another of her watches has newer positions that show her at this destination. That watch then decides whether she has arrived.';
grant execute on function core.is_seen_at_door(core.watches) to saferoute_api, saferoute_tasks;
