-- Tests the capacity and cost forecast that ops.plan computes from the most likely input values, and the inputs that it
-- refuses. A tier is a number of users, such as 100k.
select plan(17);

select is_empty(
    $$select t.tier, s.scenario, e.quantity
    from core.plan_tiers as t
    cross join core.plan_scenarios as s
    cross join lateral ops.plan(t.tier, s.scenario, 'hetzner') as e
    where s.scenario in ('ordinary-day', 'new-years-eve') and (e.value >= 0) is not true$$,
    'every tier has a value for every quantity'
);

create function pg_temp.value(p_quantity text, p_tier text default '100k', p_scenario text default 'ordinary-day') returns float8
language sql stable
as $$
select e.value from ops.plan(p_tier, p_scenario) as e where e.quantity = p_quantity
$$;

select is(round(pg_temp.value('walks_day')), 24000::float8, 'walks per day are the number of users, times the share that is active, times the walks per active user');
select is(
    round(pg_temp.value('walks_second', '1M')::numeric, 6), round(10 * pg_temp.value('walks_second')::numeric, 6),
    'ten times as many users make ten times as many walks per second'
);
select cmp_ok(
    pg_temp.value('calls', '100k', 'new-years-eve'), '>', 2 * pg_temp.value('calls'), 'New Year''s Eve has more than twice the requests of an ordinary day'
);
select is(
    pg_temp.value('walks_month', '100k', 'new-years-eve'), pg_temp.value('walks_month'), 'monthly walks do not depend on the peak scenario'
);
select is(
    pg_temp.value('deliveries'), pg_temp.value('ingest_calls'), 'the forecast counts one update to a watcher per upload request, not one per position'
);
select is(
    pg_temp.value('total_cost'), pg_temp.value('platform_cost') + pg_temp.value('texts_cost') + pg_temp.value('ai_cost'),
    'the total cost is the sum of the platform, text message and AI costs'
);

update core.plan_inputs set low = 6, likely = 6, high = 6
where name = 'positions_a_minute';
create temporary table before as select pg_temp.value('positions') as positions;
update core.plan_inputs set low = 12, likely = 12, high = 12
where name = 'positions_a_minute';
select is(pg_temp.value('positions'), 2 * b.positions, 'a changed input changes the forecast') from before as b;

update core.plan_inputs set low = 0, likely = 0, high = 0
where name = 'watched_share';
select results_eq(
    $$select value from ops.plan('100k') where quantity in ('positions', 'connections', 'watches', 'deliveries')$$,
    '{0,0,0,0}'::float8[], 'walks that nobody watches cause no positions and no WebSockets'
);

select throws_ok($$select * from ops.plan('5k')$$, 'SR018', null, 'an unknown tier is refused');
select throws_ok($$select * from ops.plan('1k', 'flood')$$, 'SR018', null, 'an unknown scenario is refused');
select throws_ok(
    $$update core.plan_inputs set low = 3, high = 2 where name = 'walks_a_day'$$, '23514', null, 'an input whose low estimate exceeds its high estimate is refused'
);
select throws_ok(
    $$update core.plan_quantities set formula = 'pg_sleep(1)' where quantity = 'calls'$$, '23514', null,
    'a formula cannot call a PostgreSQL function'
);
select throws_ok(
    $$update core.plan_quantities set formula = '(select 1)::text' where quantity = 'calls'$$, '23514', null, 'a formula cannot contain a query'
);

delete from core.plan_prices
where item = 'core_month' and provider = 'aws';
select throws_ok($$select * from ops.plan('1k')$$, 'SR018', null, 'a forecast is refused if a price that it needs is missing');
select lives_ok($$select * from ops.plan('1k', 'ordinary-day', 'gcp')$$, 'a missing price at one provider does not affect another');
update core.plan_quantities set formula = 'calls + 1'
where quantity = 'read_calls';
select throws_ok($$select * from ops.plan('1k', 'ordinary-day', 'gcp')$$, 'SR018', null, 'circular formulas are refused');
