create or replace function core.is_far_now(p_watch core.watches, p_journey core.journeys) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        -- Without positions, core.last_position returns the walk's start, which counts too.
        select from core.last_position(p_watch.user_id, p_watch.journey_id) as p
        where p_watch.state <> 'ended'
            and core.is_far_from(p, coalesce(core.nearest_goal(p_watch, p.geom), p_journey.destination), now(), p_watch.is_riding)
    );
end
$$;

comment on function core.is_far_now(core.watches, core.journeys) is
'Returns true if the last position of a running watch would contradict an arrival now.';
grant execute on function core.is_far_now(core.watches, core.journeys) to saferoute_api;
