create or replace function core.unrounded_alert_months() returns setof date
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
-- The months do not depend on the alerts, or the first one would show when somebody first called for help.
select m.first_day::date
from generate_series(1, 12) as n (months_ago)
cross join
    lateral (select date_trunc('month', now() - interval '1 day') - n.months_ago * interval '1 month' as first_day) as m
where
    not exists (
        select from core.alert_figures as f
        where f.month = m.first_day::date
    )
    and (n.months_ago = 1 or not exists (
        select from ops.retentions as r
        where r.name = 'alerts' and m.first_day < now() - r.kept_for
    ))
$$;

comment on function core.unrounded_alert_months() is
'Returns the months that core.alert_figures lacks: the last one that ended at least a day ago, and those of the year '
'before whose alerts have not begun to expire.';
