create or replace function core.tracker_summary(p_tracker core.trackers) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'tracker_id', p_tracker.tracker_id, 'name', p_tracker.name, 'added_at', p_tracker.added_at,
    'last_heard_at', p_tracker.last_heard_at, 'last_position_at', p_tracker.last_position_at,
    'last_result', p_tracker.last_result, 'format', p_tracker.format
)
$$;

comment on function core.tracker_summary(core.trackers) is 'Returns a tracker as its owner sees it.';
grant execute on function core.tracker_summary(core.trackers) to saferoute_api;
