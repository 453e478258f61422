create or replace function core.may_be_arriving(p_watch core.watches, p_at_m geometry, p_margin_m real) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_watch.start_m is not null
    or p_watch.checkpoints_m is not null
    or p_watch.last_leg is not null
    or num_nonnulls(p_watch.stop_m, p_watch.arriving_since) > 0
    -- Distances to boxes are cheap.
    or least(
        public.st_distance(p_watch.destination_m, p_at_m),
        p_watch.door_m operator (public.<#>) p_at_m,
        p_watch.building_m operator (public.<#>) p_at_m
    ) <= 100 + p_margin_m
$$;

comment on function core.may_be_arriving(core.watches, geometry, real) is
'Returns false if core.follow_arrival would change nothing within p_margin_m of a position (in projected metres), '
'because the walker has left the start and is not yet near the destination. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.may_be_arriving(core.watches, geometry, real) to saferoute_api, saferoute_tasks;
