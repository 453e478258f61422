create or replace function core.planned_route(p_journey_id uuid, p_precision text) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select jsonb_build_object(
    -- Include the planned route only for links with exact precision. A coarse position next to the exact route would
    -- reveal which street the walker is on.
    'route', case when p_precision = 'exact' and not w.is_riding then st_asgeojson(w.route, 6)::jsonb -> 'coordinates' end,
    'destination', st_asgeojson(
        -- Prefer the watch's destination to the journey's, because a new route may have changed it.
        core.coarse_position(coalesce(st_transform(w.destination_m, 4326), j.destination), p_precision), 6
    )::jsonb -> 'coordinates'
)
from core.journeys as j
left join core.watches as w on j.journey_id = w.journey_id
where j.journey_id = p_journey_id
$$;

comment on function core.planned_route(uuid, text) is
'Returns {route, destination} for a share link that has show_route set. `route` is the planned route as a list of [lon, lat]. It is null unless p_precision is "exact" and the walk''s watch has a route that she is walking. `destination` is [lon, lat], coarsened to p_precision, or null if the walk has none.';
grant execute on function core.planned_route(uuid, text) to saferoute_live, saferoute_api, saferoute_tasks;
