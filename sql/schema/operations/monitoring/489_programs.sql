-- Each program sends a heartbeat. See docs/how-to/run-workers.md#a-program-is-silent.
create table if not exists core.programs (
    host text not null,
    name text not null,
    kind text not null,
    manager text,
    is_stopped boolean not null default false,
    heard_at timestamptz,
    counted_from timestamptz not null,
    is_wanted boolean not null default true,
    primary key (host, name),
    constraint programs_have_a_known_manager check (manager in ('stack', 'ha', 'systemd'))
) with (fillfactor = 50);
comment on table core.programs is
'The programs that the installation should have, with their last heartbeats. The view ops.programs judges them.';
comment on column core.programs.host is 'The host''s name, with its address if the admin ports listen on one.';
comment on column core.programs.name is 'The name that supervisord or systemd has for it, or else its kind and port.';
comment on column core.programs.kind is
'api, sos, live, routing, worker- followed by a queue or by beat, or auxiliary if it sends no heartbeat.';
comment on column core.programs.manager is
'What starts it: `saferoute stack up`, `saferoute ha up`, or systemd. Null if unknown.';
comment on column core.programs.is_stopped is 'Whether it has reported its exit, or has yet to start.';
comment on column core.programs.heard_at is
'When its last heartbeat arrived, or an auxiliary program was seen to start or stop. Null if it has yet to start.';
comment on column core.programs.counted_from is
'When its silence began to count: at its last heartbeat, its stop, an outage''s end or a step of the clock.';
comment on column core.programs.is_wanted is 'False once it is removed or replaced. A heartbeat undoes that.';
grant select, insert, update, delete on core.programs to saferoute_tasks;

insert into ops.thresholds (name, amount, meaning) values
('program_silent_red_s', 18, 'A program that is silent for longer is red. It sends three heartbeats in this time.'),
('program_absent_red_s', 60, 'A program that stays stopped for longer is red. A restart must fit into this time.')
on conflict (name) do update set meaning = excluded.meaning;
