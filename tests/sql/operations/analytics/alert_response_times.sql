-- Response times of alerts, without revealing any individual.
select plan(12);
-- The figures of a month are computed again only until its alerts begin to expire.
update core.retentions set kept_for = '10 years'
where name = 'alerts';

insert into core.cities (city_id, name, time_zone, utm_srid, walkable_bounds) overriding system value
values (9001, 'Washington', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
create function pg_temp.call_for_help(
    p_first integer, p_last integer, p_seconds integer, p_at timestamptz, p_is_drill boolean default false
) returns void
language sql as $$
with raised as (
    insert into core.alerts (alert_id, user_id, cause, state, is_drill, geom, raised_at, due_at, acknowledged_at, tier)
    select
        gen_random_uuid(), md5(n::text)::uuid, 'sos', 'acknowledged', p_is_drill, st_point(-77.05, 38.85, 4326),
        p_at, p_at, p_at + 100 * make_interval(secs => p_seconds), 1
    from generate_series(p_first, p_last) as n
    returning alert_id, raised_at
)
insert into core.alert_deliveries (
    delivery_id, alert_id, channel, address_digest, language, tier, due_at, next_attempt_at, sent_at, state
)
select gen_random_uuid(), r.alert_id, 'sms', '', 'en', 1, p_at, p_at, p_at + make_interval(secs => p_seconds), 'sent'
from raised as r
$$;
-- A month is counted a day after its end, so until then it stands for the current month.
create function pg_temp.month(p_ago integer) returns timestamptz
language sql as $$select date_trunc('month', now() - interval '1 day', 'UTC') - make_interval(months => p_ago)$$;

select pg_temp.call_for_help(1, 30, 4, pg_temp.month(3) + interval '9 days');
-- Drills and one person's many false alarms do not distort the figures.
select pg_temp.call_for_help(1, 1, 3000, pg_temp.month(3) + interval '12 days') from generate_series(1, 50);
select pg_temp.call_for_help(31, 90, 3000, pg_temp.month(3) + interval '12 days', true);
select pg_temp.call_for_help(1, 9, 4, pg_temp.month(2) + interval '9 days');
select pg_temp.call_for_help(1, 30, 4, pg_temp.month(0));
select core.count_alerts();

set local role analyst;
select results_eq(
    $$select month, city, told_within_s, answered_within_s, ended_within_s, why_empty from analytics.alert_response_times
      where people is not null$$,
    $$select pg_temp.month(3)::date, 'Washington', 5, 600, null::integer, null::text$$,
    'the median times are rounded up to 5 s for notifying and 10 min for acknowledging'
);
select ok(
    (
        select people in (20, 30) from analytics.alert_response_times
        where people is not null
    ),
    'the number of people shown is never above the true number'
);
select results_eq(
    $$select distinct why_empty from analytics.alert_response_times where month = pg_temp.month(2)::date$$,
    $$values ('fewer than 19 people with an alert, or nobody')$$, 'a month with too few people has no figures, and why_empty gives the reason'
);
select results_eq(
    $$select distinct why_empty from analytics.alert_response_times where month = pg_temp.month(1)::date$$,
    $$values ('fewer than 19 people with an alert, or nobody')$$, 'a month without alerts has the same why_empty as one with too few people'
);
select is_empty(
    $$select 1 from analytics.alert_response_times where month = pg_temp.month(0)::date$$, 'the current month is not shown'
);
select is_empty(
    $$select 1 from analytics.alerts_of_month(pg_temp.month(0)::date) where people is not null$$, 'the function alerts_of_month has no figures for the current month'
);
reset role;
select is(
    tests.rows_read('analyst', $$select * from analytics.alert_response_times where month = pg_temp.month(2)::date$$),
    tests.rows_read('analyst', $$select * from analytics.alert_response_times where month = pg_temp.month(1)::date$$),
    'a query reads as many rows for a month with few alerts as for a month with none'
);

-- Alerts of last month are resolved after the month was first counted.
select pg_temp.call_for_help(1, 30, 4, pg_temp.month(1) + interval '27 days');
select core.count_alerts();
update core.alerts set state = 'resolved', ended_at = raised_at + interval '20 hours'
where raised_at >= pg_temp.month(1) and raised_at < pg_temp.month(0);
select core.count_alerts();
select results_eq(
    $$select month, ended_within_s from analytics.alert_response_times where ended_within_s is not null$$,
    $$select pg_temp.month(1)::date, 86400$$, 'the newest month is counted again, so its figures include the alerts resolved since'
);

update core.alerts set geom = st_point(-76.98, 38.85, 4326);
select core.count_alerts();
select is((
    select people from core.alert_groups
    where month = pg_temp.month(1)::date
), 30, 'alerts near the map count for its city, as crimes do');

-- An erased person is removed from the figures.
create temporary table before as
select
    month,
    draw
from core.alert_groups;
select core.erase_alerts(md5('1')::uuid, 100);
select is((select max(people) from core.alert_groups), 29, 'an erased person is no longer counted');
select is_empty(
    $$select 1 from before as b inner join core.alert_groups as g on g.draw = b.draw$$,
    'an erasure redraws the random rounding of every month, so it does not reveal when the person had an alert'
);
select results_eq(
    $$select core.shown_seconds(s) from unnest('{0.2,5,5.1,700,90000,infinity}'::float8[]) as s$$,
    $$values (5), (5), (10), (1200), (null), (null)$$,
    'durations are rounded up'
);
