-- The primary's clock can step in either direction, and a failover can bring another clock. PostgreSQL has no
-- monotonic one, so the workers note the time at every sweep. See docs/explanations/clock.md.
create table if not exists core.clock (
    is_only_row boolean primary key default true check (is_only_row),
    read_at timestamptz,
    stepped_at timestamptz,
    stepped_by interval,
    leapt_to timestamptz,
    leapt_by interval
) with (fillfactor = 50);
comment on table core.clock is 'The last reading of the primary''s clock, and its last step, in one row.';
comment on column core.clock.read_at is 'The time of the last sweep; null if no worker has run yet.';
comment on column core.clock.stepped_at is 'When the last step was noticed; null if there was none.';
comment on column core.clock.stepped_by is 'The size of that step. It is negative if the clock was set back.';
comment on column core.clock.leapt_to is 'The time to which the clock has leapt ahead; null once that is believed.';
comment on column core.clock.leapt_by is 'How far the clock is ahead of the time that is believed.';
insert into core.clock default values on conflict do nothing;
grant select, update on core.clock to saferoute_tasks;
