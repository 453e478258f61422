create or replace function core.is_walk_open(p_trip core.trip, p_walk core.found_walk) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select not exists (
    -- The walk's length is at least the straight line from which a search estimates its duration.
    select from core.walk_minutes(
        p_trip.city_id, p_trip.depart_at, core.likely_duration(greatest(p_trip.straight_m, p_walk.length_m), p_trip.speed_mps)) as w
    cross join core.road_links as l
    where l.edge_id = any(p_walk.edge_ids || p_trip.edge_ids) and exists (
        select from core.road_closures as c
        where (c.edge_id = l.edge_id or c.vertex_id in (l.source, l.target)) and c.month = w.month and c.closed && w.minutes
        offset 0 -- keeps the planner from reading all closures instead of looking them up
    )
)
$$;

comment on function core.is_walk_open(core.trip, core.found_walk) is
'Returns whether all links of a walk and of the trip''s stops, and the gates at their ends, stay open from the trip''s departure until the walk is over.';
grant execute on function core.is_walk_open(core.trip, core.found_walk) to saferoute_api;
