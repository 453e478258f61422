-- Each program sends a heartbeat. See docs/how-to/run-workers.md#a-program-is-silent.
create table if not exists core.programs (
    host text not null,
    name text not null,
    kind text not null,
    manager text check (manager in ('stack', 'systemd')),
    is_stopped boolean not null default false,
    heard_at timestamptz not null,
    counted_from timestamptz not null,
    primary key (host, name)
) with (fillfactor = 50);
comment on table core.programs is 'The last heartbeat of each program. The view ops.programs judges it.';
comment on column core.programs.host is 'The host''s name, with its address if the admin ports listen on one.';
comment on column core.programs.name is 'The name that supervisord or systemd has for it, or else its kind and port.';
comment on column core.programs.kind is 'api, sos, live, routing, or worker- followed by a queue or by beat.';
comment on column core.programs.manager is 'What restarts it: `saferoute stack up`, or systemd. Null if unknown.';
comment on column core.programs.is_stopped is 'Whether it was stopped, replaced or forgotten. A heartbeat undoes that.';
comment on column core.programs.heard_at is 'When its last heartbeat arrived.';
comment on column core.programs.counted_from is
'When its silence began to count: at its last heartbeat, its stop, an outage''s end or a step of the clock.';
grant select, insert, update, delete on core.programs to saferoute_tasks;

insert into ops.thresholds (name, amount, meaning) values
('program_silent_red_s', 18, 'A program that is silent for longer is red. It sends three heartbeats in this time.'),
('program_absent_red_s', 60, 'It is red if all programs of a needed kind stay stopped for longer.')
on conflict (name) do update set meaning = excluded.meaning;
