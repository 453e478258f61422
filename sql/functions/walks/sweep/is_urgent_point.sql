create or replace function core.is_urgent_point(p_battery_pct real, p_ahead_by interval) returns boolean
language sql immutable parallel safe security invoker
as $$
select (p_battery_pct < 25 or p_ahead_by > interval '2 seconds') is true
$$;

comment on function core.is_urgent_point(real, interval) is
'Returns whether a position could cause an event sooner than core.may_skip_look expects, because the battery is '
'running low or the phone''s clock is ahead. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_urgent_point(real, interval) to saferoute_api, saferoute_ingest, saferoute_tasks;
