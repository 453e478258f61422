create or replace function api.replace_route(journey_id uuid, route text, expected_at timestamptz default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.replace_route(core.require_user(), journey_id, route, expected_at, clock_timestamp())
$$;

comment on function api.replace_route(uuid, text, timestamptz) is
'Replace the route of a watched walk, and its time of arrival if you give one. Otherwise a deadline that the server chose follows the new route, and your own stays. The other settings stay unchanged, and any warning about leaving the old route is cleared. route is GeoJSON or an encoded polyline.';
alter function api.replace_route(uuid, text, timestamptz) owner to saferoute_api;
grant execute on function api.replace_route(uuid, text, timestamptz) to authenticated;
