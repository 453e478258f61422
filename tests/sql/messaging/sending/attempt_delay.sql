-- Tests the backoff between attempts.
select plan(5);

create temporary view waits as
select
    n as attempts,
    extract(epoch from core.attempt_delay(p, n, null)) as seconds
from core.delivery_policies as p, generate_series(1, 12) as n, generate_series(1, 200) as i
where p.channel = 'sms';

select is_empty('select * from waits where seconds < 0 or seconds > 2 and attempts = 1', 'the first delay is at most first_wait');
select is_empty('select * from waits where seconds > 2 * power(2, attempts - 1)', 'the upper bound of the delay doubles with each attempt');
select is_empty('select * from waits where seconds > 120', 'no delay exceeds longest_wait');
select ok(
    (
        select max(w.seconds) - min(w.seconds) > 60 from waits as w
        where w.attempts = 12
    ),
    'delays are spread out by jitter'
);
select results_eq(
    $$select a.after, extract(epoch from core.attempt_delay(p, 1, a.after))::integer
      from core.delivery_policies as p, (values (30), (86400)) as a (after) where p.channel = 'sms' order by 1$$,
    'values (30, 30), (86400, 300)',
    'a retry delay that the provider asks for is respected, up to 300 seconds'
);
