-- Alerts by month, cause and ending. No figure, and no difference of two, shows a small group.
select plan(14);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Washington', 'America/New_York', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
-- A month is counted a day after its end, so until then it stands for the current month.
create function pg_temp.month(p_ago integer) returns date
language sql as $$select (date_trunc('month', now() at time zone 'UTC' - interval '1 day') - p_ago * interval '1 month')::date$$;
create function pg_temp.raise(p_first integer, p_last integer, p_cause text, p_state text, p_ago integer) returns void
language sql as $$
insert into core.alerts (alert_id, user_id, cause, state, tier, geom, raised_at, ended_at)
select gen_random_uuid(), md5(n::text)::uuid, p_cause, p_state, 1, st_point(-77.05, 38.85, 4326), t, t + interval '1 hour'
from generate_series(p_first, p_last) as n, cast(pg_temp.month(p_ago) + 9 as timestamptz) as t
$$;
create temporary view last_month as
select * from analytics.alerts_by_month
where month = pg_temp.month(1);
grant select on last_month to analyst;

select pg_temp.raise(1, 39, 'sos', 'cancelled', 1);
select pg_temp.raise(41, 69, 'overdue', 'lapsed', 1) from generate_series(1, 2);
select pg_temp.raise(71, 79, 'geofence', 'resolved', 1) from generate_series(1, 3);
select pg_temp.raise(1, 1, 'sos', 'cancelled', 1) from generate_series(1, 50);
select pg_temp.raise(1, 40, 'sos', 'lapsed', 0);
select core.publish_counts(now());

set local role analyst;
select set_eq(
    $$select cause, ending, people from last_month where people is not null and (cause, ending) <> ('all', 'all')$$,
    $$values ('sos', 'cancelled before contacts were told', 30), ('sos', 'all', 30),
        ('all', 'cancelled before contacts were told', 30),
        ('overdue', 'never answered', 20), ('overdue', 'all', 20), ('all', 'never answered', 20)$$,
    'analysts see cancelled and unanswered alerts by cause, with their totals'
);
select ok(
    (
        select alerts in (40, 50) from last_month
        where cause = 'overdue' and ending = 'all'
    ),
    'a person''s second alert counts too'
);
select ok(
    (
        select alerts in (30, 40) from last_month
        where cause = 'sos' and ending = 'all'
    ),
    'one person''s fifty alerts do not stand out'
);
select set_eq(
    $$select ending, people, alerts, why_empty from last_month where cause = 'geofence'$$,
    $$select ending, people, alerts, why_empty from last_month where cause = 'stopped'$$,
    'nine people with 27 alerts look like nobody'
);
select is_empty($$select from analytics.alerts_by_month where month >= pg_temp.month(0)$$, 'the current month is not shown');
reset role;
select is(
    tests.rows_read('analyst', $$select * from last_month where cause = 'geofence'$$),
    tests.rows_read('analyst', $$select * from last_month where cause = 'stopped'$$),
    'a query reads as many rows for a few alerts as for none'
);
select set_eq(
    $$select cause from last_month where cause <> 'all'$$,
    $$select m[1] from pg_constraint as c, regexp_matches(pg_get_constraintdef(c.oid), '''(\w+)''', 'g') as m
      where c.conname = 'alerts_cause_check'$$,
    'every cause has its rows'
);

-- One view at two times.
create temporary table seen as table analytics.alerts_by_month;
select core.erase_alerts(md5(n::text)::uuid, 100) from generate_series(1, 15) as n;
select set_eq('table analytics.alerts_by_month', 'table seen', 'erasures change no figure');
update core.alerts set state = 'resolved'
where state = 'lapsed';
select
    core.publish_counts(now()),
    core.round_alert_figures(pg_temp.month(1))
from generate_series(1, 5);
select set_eq('table analytics.alerts_by_month', 'table seen', 'nor do later nights, so there is nothing to average');

-- Two figures at one time. Each rounding stands for another installation with the same alerts.
create function pg_temp.differences() returns table (from_total integer, from_other_view integer)
language plpgsql as $$
begin
    for n in 1..300 loop
        delete from core.alert_figures;
        perform core.round_alert_figures(pg_temp.month(2)), core.redraw_groups('-infinity');
        return query
        select t.people - p.people, r.people - p.people
        from analytics.alerts_by_month as t, analytics.alerts_by_month as p, analytics.alert_response_times as r
        where (t.cause, t.ending, p.cause, p.ending, r.month) = ('all', 'all', 'sos', 'all', pg_temp.month(2));
    end loop;
end
$$;
select
    pg_temp.raise(101, 134, 'sos', 'lapsed', 2),
    core.group_alerts(pg_temp.month(2));
create temporary table without_her as select * from pg_temp.differences();
select
    pg_temp.raise(135, 135, 'geofence', 'lapsed', 2),
    core.group_alerts(pg_temp.month(2));
create temporary table with_her as select * from pg_temp.differences();
select set_eq('select from_total from with_her', array[-10, 0, 10], 'a total minus a part is a multiple of k');
select set_eq('select from_total from with_her', 'select from_total from without_her', 'which does not tell one person from nobody');
select set_eq(
    'select from_other_view from with_her', 'select from_other_view from without_her',
    'nor does the difference from alert_response_times'
);

-- Which months appear.
delete from core.alert_figures;
update core.retentions set kept_for = make_interval(days => current_date - (pg_temp.month(4) + 15))
where name = 'alerts';
select core.count_alerts();
select set_eq(
    'select month from analytics.alerts_by_month', 'select pg_temp.month(generate_series(1, 3))',
    'the first count covers the months whose alerts are complete, whether or not they have any'
);
delete from core.alert_figures;
update core.retentions set kept_for = '1 day'
where name = 'alerts';
select core.count_alerts();
select set_eq('select month from analytics.alerts_by_month', 'select pg_temp.month(1)', 'the last month is always counted');
