create or replace function api.record_alert_points(points json) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select json_build_object('received', n.points)
from core.count_points(record_alert_points.points) as n (points), core.add_alert_positions(core.require_user(), record_alert_points.points)
$$;

comment on function api.record_alert_points(json) is
'Send your positions to the contacts of your open alerts, without a journey. The points are those of record_points. They are discarded if no alert is open, and the response is the same either way. Keep sending for a while after a cancellation with a code, because your app cannot know which code it was.';
alter function api.record_alert_points(json) owner to saferoute_api;
grant execute on function api.record_alert_points(json) to authenticated;
