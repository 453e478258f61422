create or replace function core.count_alerts() returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
-- Recompute the newest stored month too, because its alerts may have been answered after it was counted.
select core.group_alerts(m::date)
from generate_series(
    coalesce(
        (select max(g.month) from core.alert_groups as g)::timestamptz,
        (select date_trunc('month', min(a.raised_at)) from core.alerts as a)
    ),
    now() - interval '1 month 1 day',
    interval '1 month'
) as m;

select core.round_alert_figures(m) from core.unrounded_alert_months() as m;
$$;

comment on function core.count_alerts() is
'Computes core.alert_groups and core.alert_figures for each month that has ended since the last run.';
