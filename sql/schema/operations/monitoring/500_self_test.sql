-- The platform tests its own alarm with an SOS of a built-in account. See docs/how-to/watch-the-alarm.md.
create table if not exists core.self_test (
    is_only_row boolean primary key default true check (is_only_row),
    installed_at timestamptz not null default now(),
    started_at timestamptz,
    running_id uuid,
    passed_at timestamptz,
    duration interval,
    failures integer not null default 0,
    problem text,
    outage tstzrange
);
comment on table core.self_test is 'The state of the self-test of the alarm, in one row.';
comment on column core.self_test.installed_at is 'When the row was created. The first test is expected from then on.';
comment on column core.self_test.started_at is 'When the newest test started.';
comment on column core.self_test.running_id is 'The id of the SOS that the running test sends; null between tests. No other SOS can pass the test.';
comment on column core.self_test.passed_at is 'When a test last passed.';
comment on column core.self_test.duration is 'How long that test took from its start until the receiver had the message.';
comment on column core.self_test.failures is 'The number of tests that have failed in a row.';
comment on column core.self_test.problem is 'At which step the newest test stopped, and what to do; null if it passed.';
comment on column core.self_test.outage is 'The last period in which the public address did not accept the test SOS. It has no upper bound while it lasts.';
insert into core.self_test default values on conflict do nothing;
grant select on core.self_test to saferoute_api, saferoute_tasks;
