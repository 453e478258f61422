create or replace view ops.outbound_health as
select
    s.service,
    s.account,
    case
        when s.opened_at is not null then 'down'
        when s.failures > 0 then 'failing'
        when s.limited_until > clock_timestamp() then 'limited'
        else 'well'
    end as state,
    s.failing_since,
    s.error,
    s.failures,
    s.failed_at,
    case
        when s.opened_at is not null then greatest(s.open_until, s.tried_at + interval '5 s')
        when s.limited_until > clock_timestamp() then s.limited_until
    end as next_try_at,
    s.answered_at
from core.outbound_services as s;
comment on view ops.outbound_health is 'External services that have failed within the last week. A service that is not listed is healthy.';
comment on column ops.outbound_health.state is 'One of down (the circuit breaker is open, and allows one trial call at a time), failing (the last calls failed), limited (the service is rate-limiting us) or well (it has recovered).';
comment on column ops.outbound_health.failing_since is 'When the current run of failures began; null if the service is responding.';
comment on column ops.outbound_health.error is 'Why the last call failed or was rate-limited.';
comment on column ops.outbound_health.failures is 'The number of consecutive failed calls.';
comment on column ops.outbound_health.next_try_at is 'When the next trial call is allowed; null if calls are not restricted. Calls for alerts need not wait until then: they may try the service every 2 s.';
comment on column ops.outbound_health.answered_at is 'When the service last recovered from failures.';
grant select on ops.outbound_health to operator;
