create or replace function core.ends_notice(p_trip core.trip) returns text
language sql stable parallel safe security invoker
as $$
select nullif(concat_ws(' ',
    case when core.is_distant_end(p_trip.from_distance_m)
        then format('The walk begins %s m from the start that was asked for.', round(p_trip.from_distance_m)) end,
    'The map shows a barrier (' || p_trip.from_obstacle || ') between the start and the walk.',
    case when core.is_distant_end(p_trip.to_distance_m)
        then format('The walk ends %s m from the destination that was asked for.', round(p_trip.to_distance_m)) end,
    case p_trip.to_obstacle
        when 'closed' then 'The door, gate or way into the destination may be closed on arrival.'
        when 'inaccessible' then 'The map says that a wheelchair cannot enter the destination.'
        when 'partly_accessible' then 'The map says that the destination is only partly accessible by wheelchair.'
        else 'The map shows a barrier (' || p_trip.to_obstacle || ') between the walk and the destination.'
    end), '')
$$;

comment on function core.ends_notice(core.trip) is
'Returns a notice if a walk begins or ends 50 m or more from the requested position, or behind an obstacle, and otherwise null. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.ends_notice(core.trip) to saferoute_api;
