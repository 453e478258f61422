create or replace function core.round_alert_figures(p_month date) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
with of_each_person as (
    select
        coalesce(a.cause, 'all') as cause,
        coalesce(a.ending, 'all') as ending,
        -- The rounding hides a few alerts, but not somebody who is known to have raised fifty.
        least(count(*), 3) as alerts
    from core.alert_endings as a
    where a.raised_at >= p_month::timestamptz and a.raised_at < p_month::timestamptz + interval '1 month'
    group by a.user_id, cube (a.cause, a.ending)
),

-- Every group gets a row, because a missing one would tell "nobody" from "a few".
rounded as materialized (
    select
        c.cause,
        e.ending,
        core.at_least(count(p.alerts), analytics.smallest_group(), gen_random_uuid()::text) as people,
        core.at_least(coalesce(sum(p.alerts), 0)::bigint, analytics.smallest_group(), gen_random_uuid()::text) as alerts
    from
        unnest(array[
            'all', 'sos', 'overdue', 'check_in', 'silence', 'deviation', 'geofence', 'poor_positions', 'stopped'
        ]) as c (cause)
    cross join
        unnest(array[
            'all', 'cancelled before contacts were told', 'cancelled after contacts were told', 'answered',
            'resolved without an answer', 'never answered'
        ]) as e (ending)
    left join of_each_person as p on c.cause = p.cause and e.ending = p.ending
    group by c.cause, e.ending
)

insert into core.alert_figures (month, cause, ending, people, alerts)
select
    p_month,
    r.cause,
    r.ending,
    r.people,
    case when r.people is not null then greatest(r.people, r.alerts) end as alerts
from rounded as r
on conflict (month, cause, ending) do nothing
$$;

comment on function core.round_alert_figures(date) is
'Stores the rows of analytics.alerts_by_month for the month that begins on p_month, unless they exist.';
