create or replace function core.journey_reach(p_journey core.journeys) returns box
language sql immutable parallel safe security invoker
as $$
select core.near_box(p_journey.origin, 300000)
$$;

comment on function core.journey_reach(core.journeys) is
'Returns the box, in degrees, within which a journey''s points are accepted: about 300 km around its origin. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.journey_reach(core.journeys) to saferoute_api, saferoute_tasks;
