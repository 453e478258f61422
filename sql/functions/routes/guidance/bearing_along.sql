create or replace function core.bearing_along(p_points point[], p_metres float8[], p_index integer, p_span_m float8)
returns float8
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_far_m constant float8 := greatest(p_metres[1], least(p_metres[cardinality(p_metres)], p_metres[p_index] + p_span_m));
    v_n constant integer := least(width_bucket(v_far_m, p_metres), cardinality(p_metres) - 1);
    v_share constant float8 := coalesce((v_far_m - p_metres[v_n]) / nullif(p_metres[v_n + 1] - p_metres[v_n], 0), 0);
    v_far constant point := p_points[v_n] + (p_points[v_n + 1] - p_points[v_n]) * point(v_share, 0);
begin
    return case when p_span_m < 0 then core.bearing(v_far, p_points[p_index]) else core.bearing(p_points[p_index], v_far) end;
end
$$;

comment on function core.bearing_along(point[], float8[], integer, float8) is
'Returns the bearing of a line over the p_span_m metres after its point number p_index, or before that point if p_span_m is negative. p_metres holds the distance of each point along the line. The span stops at the line''s ends.';
grant execute on function core.bearing_along(point[], float8[], integer, float8) to saferoute_api;
