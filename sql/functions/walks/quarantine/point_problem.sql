create or replace function core.point_problem(
    p_recorded_at timestamptz,
    p_lon float8,
    p_lat float8,
    p_received_at timestamptz,
    p_ended_at timestamptz,
    p_near box,
    p_times tstzmultirange
) returns text
language sql stable parallel safe security invoker
as $$
select case
    when not coalesce(p_recorded_at <@ core.accepted_times(p_received_at), false) then 'time'
    when p_recorded_at > p_ended_at then 'ended'
    when not core.is_place(p_lon, p_lat) then 'position'
    when not point(p_lon, p_lat) <@ p_near then 'far'
    when not p_times @> p_recorded_at then 'period'
end
$$;

comment on function core.point_problem(timestamptz, float8, float8, timestamptz, timestamptz, box, tstzmultirange) is
'Returns the reason for quarantining a parsed point that arrived at p_received_at, or null if it can be stored. p_times are the time ranges of the existing partitions. If it is null, the function does not check that the point has a partition. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.point_problem(timestamptz, float8, float8, timestamptz, timestamptz, box, tstzmultirange) to saferoute_api;
