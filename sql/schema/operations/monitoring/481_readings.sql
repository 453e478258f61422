create table if not exists core.readings (
    host text not null,
    probe text not null,
    read_at timestamptz not null,
    every interval,
    is_scheduled boolean not null,
    findings jsonb not null,
    primary key (host, probe)
);
comment on table core.readings is 'The newest result of each probe of what the database cannot see for itself.';
comment on column core.readings.host is 'The machine that ran the probe.';
comment on column core.readings.probe is 'Its name in `saferoute check`.';
comment on column core.readings.read_at is 'When it was reported.';
comment on column core.readings.every is 'How often it runs; null for the threshold reading_interval_s.';
comment on column core.readings.is_scheduled is 'Whether a scheduler, and not only a person, has ever reported it.';
comment on column core.readings.findings is 'A list of findings with a level, and of measurements without one.';
grant select on core.readings to saferoute_tasks;
