-- Register the URL path that serves routes in OSRM's format, so that it has the same rate limits as the other routing
-- endpoints.
insert into core.endpoints (endpoint, class) values
('/route/v1', 'routes')
on conflict (endpoint) do update set class = excluded.class;
