-- This is PL/pgSQL so that the whole result is computed at once. An analyst could fetch the result of an SQL function
-- one row at a time, and learn from the server's statistics how much data lies behind each row.
create or replace function analytics.walking_hours() returns table (hour timestamptz, people integer)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
set timezone = 'UTC'
rows 5000
as $$
begin
    return query
    select h.at, core.at_least(g.people, s.smallest_group, format('%s %s', d.draw, extract(epoch from h.at)))
    from core.group_draws as d
    cross join core.analytics_settings as s
    cross join lateral generate_series(d.period, d.period + interval '23 hours', interval '1 hour') as h (at)
    left join core.people_groups as g on g.cell = '' and g.period = h.at and g.week_part = 0
    where d.is_of_hours and d.period + interval '1 day' <= s.counted_until;
end
$$;

comment on function analytics.walking_hours() is
'Returns the rows of load_by_hour, one for every hour of the days that have been counted. people is null if nobody or too few people walked.';
grant execute on function analytics.walking_hours() to analyst;
