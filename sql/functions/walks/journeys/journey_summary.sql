create or replace function core.journey_summary(p_journey core.journeys) returns json
language sql stable parallel safe security invoker
as $$
select json_build_object(
    'journey_id', p_journey.journey_id,
    'started_at', p_journey.started_at,
    'ended_at', p_journey.ended_at,
    'from_lon', public.st_x(p_journey.origin),
    'from_lat', public.st_y(p_journey.origin),
    'to_lon', public.st_x(p_journey.destination),
    'to_lat', public.st_y(p_journey.destination)
)
$$;

comment on function core.journey_summary(core.journeys) is
'Returns a journey as JSON for its walker: the arguments it was started with, and its end time (null while it is under way). The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.journey_summary(core.journeys) to saferoute_api, saferoute_tasks;
