create or replace view ops.programs as
select
    p.host,
    p.name,
    p.kind,
    case
        when not p.is_wanted then 'removed'
        when p.is_stopped then 'stopped'
        when p.kind = 'auxiliary' then 'running'
        when p.counted_from >= now() - core.threshold_time('program_silent_red_s') then 'running'
        when core.awaits_program(p.heard_at) then 'starting'
        else 'silent'
    end as state,
    p.heard_at
from core.programs as p;
comment on view ops.programs is 'The programs of the installation, except PostgreSQL and Redis. Read it on the primary.';
comment on column ops.programs.host is 'The host''s name, with its address if the admin ports listen on one.';
comment on column ops.programs.name is 'The name that supervisord or systemd has for it, or else its kind and port.';
comment on column ops.programs.kind is
'api, sos, live, routing, worker- followed by a queue or by beat, or auxiliary if it sends no heartbeat.';
comment on column ops.programs.state is
'running, starting (the primary is new, so it may still connect), silent (dead or frozen), stopped, or removed.';
comment on column ops.programs.heard_at is
'When its last heartbeat arrived, or an auxiliary program was seen to start or stop. Null if it has yet to start.';
grant select on ops.programs to operator;
