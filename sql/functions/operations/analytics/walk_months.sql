create or replace function analytics.walk_months() returns setof date
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
set timezone = 'UTC'
rows 30
as $$
-- Wait one extra day after the month ends in UTC, so that it has ended in every time zone.
select d.period::date
from core.group_draws as d cross join core.analytics_settings as s
where not d.is_of_hours and d.period + interval '1 month 1 day' <= s.counted_until
$$;

comment on function analytics.walk_months() is
'Returns the months for which walk statistics are available: those that have ended and have been counted completely.';
grant execute on function analytics.walk_months() to analyst;
