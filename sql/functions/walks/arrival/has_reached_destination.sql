create or replace function core.has_reached_destination(
    p_watch core.watches, p_point core.journey_points
) returns boolean
language sql stable parallel safe security invoker
as $$
select ((core.follow_points(p_watch, case
    -- Without positions, p_point is the walk's start, which belongs to no journey.
    when p_point.journey_id is not null and p_point.recorded_at >= p_watch.starts_at then array[p_point]
    else '{}'
end)).watch).arriving_since is not null
$$;

comment on function core.has_reached_destination(core.watches, core.journey_points) is
'Returns whether a walker is at her destination after her newest position, which core.sweep_journeys may not have '
'processed yet. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_reached_destination(core.watches, core.journey_points) to saferoute_api;
