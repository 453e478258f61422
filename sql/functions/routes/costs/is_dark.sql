create or replace function core.is_dark(p_position geometry, p_at timestamptz, p_duration interval default '0')
returns boolean
language sql stable parallel safe security invoker
as $$
select (p_duration >= core.daylight_left(p_position, p_at)) is true
$$;

comment on function core.is_dark(geometry, timestamptz, interval) is
'Returns whether the sun is down at a position (EPSG:4326) at any time of a walk that starts at p_at.';
grant execute on function core.is_dark(geometry, timestamptz, interval) to saferoute_api, saferoute_tasks;
