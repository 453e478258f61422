create or replace function core.group_alerts(p_month date) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
-- Use only each person's first alert in a city, so that everybody has the same weight.
with alerts as (
    select distinct on (a.user_id, c.city_id)
        c.city_id,
        core.shown_seconds(extract(epoch from d.told_at - a.due_at)::float8) as told,
        core.shown_seconds(extract(epoch from a.acknowledged_at - a.due_at)::float8) as answered,
        core.shown_seconds(extract(epoch from a.ended_at - a.due_at)::float8) as ended
    from core.alerts as a
    cross join lateral core.city_of_place(a.geom) as c
    left join lateral (
        select min(d.sent_at) as told_at from core.alert_deliveries as d where d.alert_id = a.alert_id and d.kind = 'alert'
    ) as d on true
    where a.raised_at >= p_month::timestamptz and a.raised_at < p_month::timestamptz + interval '1 month'
        and a.user_id is not null and not a.is_drill and a.tier > 0
    order by a.user_id, c.city_id, a.raised_at
),
sizes as (
    select c.city_id, count(a.city_id) as people, (count(a.city_id) - s.smallest_group) / 2 as before, s.smallest_group as k
    from core.cities as c
    cross join core.analytics_settings as s
    left join alerts as a on a.city_id = c.city_id
    group by c.city_id, s.smallest_group
)
insert into core.alert_groups (month, city_id, people, told_within_s, answered_within_s, ended_within_s)
select
    p_month, s.city_id, s.people,
    -- Keep the k durations around the median, where k is the smallest group size. A duration that is too long to
    -- publish is null, which correctly sorts after all others.
    (array_agg(a.told order by a.told))[s.before + 1:s.before + s.k],
    (array_agg(a.answered order by a.answered))[s.before + 1:s.before + s.k],
    (array_agg(a.ended order by a.ended))[s.before + 1:s.before + s.k]
from sizes as s
left join alerts as a on a.city_id = s.city_id
group by s.city_id, s.people, s.before, s.k
on conflict (month, city_id) do update set
    people = excluded.people,
    told_within_s = excluded.told_within_s,
    answered_within_s = excluded.answered_within_s,
    ended_within_s = excluded.ended_within_s
$$;

comment on function core.group_alerts(date) is
'Computes core.alert_groups for one month. It writes a row for every city, even if nobody called for help there.';
