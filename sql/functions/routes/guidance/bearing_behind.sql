create or replace function core.bearing_behind(
    p_segments core.walk_segment[], p_points point[], p_metres float8[], p_index integer, p_span_m float8
) returns float8
language sql immutable parallel safe security invoker
as $$
select case
    when p_segments[p_index - 1].length_m >= p_span_m then p_segments[p_index - 1].bearing
    else core.bearing_along(p_points, p_metres, p_index, -p_span_m)
end
$$;

comment on function core.bearing_behind(core.walk_segment[], point[], float8[], integer, float8) is
'Returns core.bearing_along for the p_span_m metres before a point, to within a hundredth of a degree. It saves the call if one segment covers the span. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.bearing_behind(core.walk_segment[], point[], float8[], integer, float8) to saferoute_api;
