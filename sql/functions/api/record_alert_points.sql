create or replace function api.record_alert_points(points json) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.record_alert_points(core.require_user(), points)
$$;

comment on function api.record_alert_points(json) is
'Send your positions to the contacts of your open alerts, without a journey. The points are those of record_points, and a single point without a time counts as recorded now. `discarded` lists those that cannot be used. None is stored unless an alert is open or can be reopened, and the response is the same either way. Keep sending for a while after a cancellation with a code, because your app cannot know which code it was.';
alter function api.record_alert_points(json) owner to saferoute_api;
grant execute on function api.record_alert_points(json) to authenticated;
