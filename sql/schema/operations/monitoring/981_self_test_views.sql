create or replace view ops.self_test as
select
    t.passed_at,
    round(extract(epoch from clock_timestamp() - coalesce(t.passed_at, t.installed_at)), 3) as age_s,
    round(extract(epoch from t.duration), 3) as duration_s,
    t.started_at,
    t.failures,
    t.problem
from core.self_test as t;
comment on view ops.self_test is 'The result of the self-test of the alarm. ops.concerns says whether it needs attention.';
comment on column ops.self_test.passed_at is 'When a test last passed; null if none has.';
comment on column ops.self_test.age_s is 'Seconds since a test last passed, or since the installation if none has.';
comment on column ops.self_test.duration_s is 'Seconds that the last passed test took until the receiver had the message.';
comment on column ops.self_test.started_at is 'When the newest test started.';
comment on column ops.self_test.failures is 'The number of tests that have failed in a row.';
comment on column ops.self_test.problem is 'At which step the newest test stopped, and what to do; null if it passed.';
grant select on ops.self_test to operator, saferoute_api, saferoute_tasks;
