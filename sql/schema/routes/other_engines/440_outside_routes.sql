-- Register the URL path that serves walks from other routing engines, so that it has the same rate limits as the other
-- routing endpoints.
insert into core.endpoints (endpoint, class) values
('/outside-routes', 'routes')
on conflict (endpoint) do update set class = excluded.class;

grant select on core.road_closures, core.road_vertices, core.local_features to saferoute_tasks;
