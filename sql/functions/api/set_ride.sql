create or replace function api.set_ride(journey_id uuid, expected_at timestamptz) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.set_ride(core.require_user(), journey_id, expected_at, clock_timestamp())
$$;

comment on function api.set_ride(uuid, timestamptz) is
'Say that you are on a bus or in a taxi, and when you expect to arrive. The watch stops holding you to your route and to moving on, and asks you if the ride takes you clearly further from your destination. replace_route ends the ride, and so does watch_journey with a route, or with null for none.';
alter function api.set_ride(uuid, timestamptz) owner to saferoute_api;
grant execute on function api.set_ride(uuid, timestamptz) to authenticated;
