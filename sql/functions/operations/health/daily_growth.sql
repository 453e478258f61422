create or replace function core.daily_growth(p_counter text) returns numeric
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select (percentile_cont(0.5) within group (order by d.per_day))::numeric
from (
    select
        (r.used - lag(r.used) over days) / (extract(epoch from r.read_at - lag(r.read_at) over days) / 86400) as per_day
    from core.counter_readings as r
    where r.counter = p_counter
    window days as (order by r.read_at)
) as d
having count(d.per_day) >= 3
$$;

comment on function core.daily_growth(text) is
'Returns the median daily growth of the last week, so that one large import is no trend; null before the third day.';
