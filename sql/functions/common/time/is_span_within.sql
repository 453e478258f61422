create or replace function core.is_span_within(p_span interval, p_least interval, p_most interval) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_span between p_least and p_most
    and date_trunc('month', p_span) = '0' and extract(day from p_span) between 0 and extract(day from p_most) + 1
$$;

comment on function core.is_span_within(interval, interval, interval) is
'Returns whether a time span lies within limits of less than a month. BETWEEN alone counts a year as 360 days, so '
'that "1 year -360 days" passes as nothing, but adds five days to a time. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.is_span_within(interval, interval, interval) to saferoute_api;
