create or replace function core.shown_crime(
    p_source text, p_category text, p_name text, p_geom geometry, p_occurred_at timestamptz, p_time_precision text,
    p_time_zone text, p_is_for_risk boolean default false
) returns table (is_hidden boolean, geom geometry, occurred_at timestamptz, time_precision text, square_m integer)
language sql stable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select
    coalesce(l.level = 'hidden', false),
    case when l.shift_m > 0 then core.coarse_position(p_geom, l.grid) else p_geom end,
    -- Truncate the time of a crime that is known only to the day, because it may be stored with an estimated hour that
    -- must not be shown.
    coalesce(date_trunc(coalesce(l.time_unit, case when p_time_precision = 'day' then 'day' end), p_occurred_at, p_time_zone), p_occurred_at),
    case when l.time_unit is null or p_time_precision = 'month' then p_time_precision else l.time_unit end,
    case l.grid when 'street' then 100 when 'area' then 1000 else 0 end
from (select) as crime
left join lateral core.precision_level(p_source, p_category, p_name, p_is_for_risk) as l on true
$$;

comment on function core.shown_crime(text, text, text, geometry, timestamptz, text, text, boolean) is
'Returns the position and time at which a crime may be shown, coarsened as core.precision_level requires. p_name is its published_category. square_m is the side of the grid square that the position stands for, or 0 if it is exact. Callers must filter, sort and measure by these values, because a user could work out the exact values from the results of a filter on the stored ones. Callers must omit the crime if is_hidden is true.';
grant execute on function core.shown_crime(text, text, text, geometry, timestamptz, text, text, boolean) to saferoute_api, saferoute_tasks;
