create or replace function api.record_points_by_link(token text, points json) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.record_points_by_link(token, points)
$$;

comment on function api.record_points_by_link(text, json) is
'Send your positions with the link of a warning, without signing in. It works like record_alert_points: the positions are discarded unless an alert is open or can be reopened, and the response is the same either way.';
alter function api.record_points_by_link(text, json) owner to saferoute_api;
grant execute on function api.record_points_by_link(text, json) to web_anon, authenticated;
