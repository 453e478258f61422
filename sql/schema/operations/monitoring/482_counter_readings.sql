create table if not exists core.counter_readings (
    counter text not null,
    read_at timestamptz not null,
    used numeric not null,
    primary key (counter, read_at)
);
comment on table core.counter_readings is 'Daily readings of ops.counters and of sizes from the last week, which give their pace.';
comment on column core.counter_readings.counter is 'The name in ops.counters, or of a size in bytes.';
comment on column core.counter_readings.read_at is 'When it was read.';
comment on column core.counter_readings.used is 'How many values it had used by then.';
grant select, insert, delete on core.counter_readings to saferoute_tasks;
