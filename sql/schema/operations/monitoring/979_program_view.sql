create or replace view ops.programs as
select
    p.host,
    p.name,
    p.kind,
    case
        when p.is_stopped then 'stopped'
        when p.counted_from >= now() - core.threshold_time('program_silent_red_s') then 'running'
        when core.awaits_program(p.heard_at) then 'starting'
        else 'silent'
    end as state,
    p.heard_at
from core.programs as p;
comment on view ops.programs is 'The API processes, live gateways, route engines and workers. Read it on the primary.';
comment on column ops.programs.host is 'The host''s name, with its address if the admin ports listen on one.';
comment on column ops.programs.name is 'The name that supervisord or systemd has for it, or else its kind and port.';
comment on column ops.programs.kind is 'api, sos, live, routing, or worker- followed by a queue or by beat.';
comment on column ops.programs.state is
'running, stopped (on purpose), starting (the primary is new, so it may still connect) or silent (dead or frozen).';
comment on column ops.programs.heard_at is 'When its last heartbeat arrived.';
grant select on ops.programs to operator;
