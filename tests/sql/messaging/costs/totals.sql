-- Tests that the daily totals of messages change no figure on the operator's page.
select plan(4);

insert into core.alert_charges (charge_id, charged_at, channel, country, parts, cost)
select
    gen_random_uuid(),
    now() - n * interval '7 hours',
    'sms',
    case when n % 2 = 0 then 'GB' end,
    2,
    0.1
from generate_series(0, 104) as n;
create temporary table unsummed as select ops.spending()::jsonb as page;

select tasks.tidy(1) + tasks.tidy(1);
select cmp_ok(count(distinct day), '>=', 29::bigint, 'tidy sums the finished days') from core.message_totals;
select is(ops.spending()::jsonb, page, 'the page is the same') from unsummed;

insert into core.alert_charges (charge_id, channel, parts, cost) values (gen_random_uuid(), 'voice', 1, 5);
select is(sum(cost), 5.0, 'a new message counts at once') from core.message_spending('-infinity')
where channel = 'voice';

update core.message_totals set day = day + case when country is null then 100 else -100 end;
select tasks.tidy(1);
select is_empty('select from core.message_totals where abs(day - current_date) > 40', 'old totals go, as do those of a fast clock');
