create or replace function core.route_trip(p_route text, p_at text) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'from_lon', st_x(st_startpoint(line)), 'from_lat', st_y(st_startpoint(line)),
    'to_lon', st_x(st_endpoint(line)), 'to_lat', st_y(st_endpoint(line)),
    'depart_at', core.zoned_arguments(json_build_object('at', p_at), '{at}') -> 'at')
from core.read_route(p_route) as line
$$;

comment on function core.route_trip(text, text) is
'Build the arguments of api.safe_routes for a trip from the start to the end of p_route, departing at p_at. p_route is one of the routes that a report rates. Raises SR101 if p_at has no time zone.';
grant execute on function core.route_trip(text, text) to saferoute_tasks;
