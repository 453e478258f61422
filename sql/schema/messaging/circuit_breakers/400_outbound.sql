-- Rate limits and circuit breakers for external services, shared by all processes.
create table if not exists core.outbound_services (
    service text not null check (service ~ '^[a-z][a-z0-9_-]*$'),
    account text not null default '',
    failures integer not null default 0,
    failing_since timestamptz,
    failed_at timestamptz,
    error text,
    answered_at timestamptz,
    limited_until timestamptz,
    openings integer not null default 0,
    opened_at timestamptz,
    open_until timestamptz,
    tried_at timestamptz,
    try_id uuid,
    primary key (service, account),
    check ((opened_at is null) = (open_until is null))
) with (fillfactor = 50);
comment on table core.outbound_services is 'External services that are failing or are rate-limiting us. A service without a row is healthy.';
comment on column core.outbound_services.service is 'twilio, smtp, web_push, webhook, gemini and so on.';
comment on column core.outbound_services.account is 'The unit within the service that has its own rate limit and circuit breaker, such as a model or a webhook''s host.';
comment on column core.outbound_services.failures is 'The number of consecutive calls that got no response or a server error.';
comment on column core.outbound_services.failing_since is 'When the first of the consecutive failures happened.';
comment on column core.outbound_services.failed_at is 'When the last call failed or was rate-limited.';
comment on column core.outbound_services.error is 'The error of the last failed call. It never contains an address.';
comment on column core.outbound_services.answered_at is 'When the service last recovered from failures.';
comment on column core.outbound_services.limited_until is 'The time until which the service has asked us to pause. Alerts are sent anyway.';
comment on column core.outbound_services.openings is 'How many times in a row the circuit breaker has opened. It stays open for longer each time.';
comment on column core.outbound_services.opened_at is 'When the circuit breaker opened; null while it is closed and calls are allowed.';
comment on column core.outbound_services.open_until is 'No calls are made before this time. After it, one trial call is allowed.';
comment on column core.outbound_services.tried_at is 'When the trial call began.';
comment on column core.outbound_services.try_id is 'The id of the trial call. If that call succeeds, the circuit breaker closes, and if it fails, the breaker opens again.';

create table if not exists core.outbound_turns (
    service text not null,
    account text not null,
    lane text not null check (lane in ('alarm', 'others', 'alarm again', 'others again')),
    turns timestamptz[] not null default '{}',
    taken_at timestamptz not null default clock_timestamp(),
    primary key (service, account, lane)
) with (fillfactor = 50);
comment on table core.outbound_turns is 'The send times that have been reserved for calls to external services. They enforce each service''s rate limit across all processes.';
comment on column core.outbound_turns.lane is 'The kind of call, each of which has its own rate limit: alarm (for alerts) or others. The values "alarm again" and "others again" are used to space out the retries of calls that were not allowed to start.';
comment on column core.outbound_turns.turns is 'The most recently reserved send times, oldest first. The lanes "alarm again" and "others again" store only the latest retry time.';
comment on column core.outbound_turns.taken_at is 'When the latest reservation was made.';

create table if not exists core.outbound_calls (
    call_id uuid primary key,
    service text not null,
    account text not null,
    ends_by timestamptz not null
);
comment on table core.outbound_calls is 'Calls in progress to external services that limit the number of concurrent calls.';
comment on column core.outbound_calls.ends_by is 'The call''s deadline. After it, the call no longer counts towards the limit, so a process that has died cannot block other calls.';
create index if not exists outbound_calls_service on core.outbound_calls (service, account);

grant select, insert, update, delete on core.outbound_services, core.outbound_turns, core.outbound_calls to saferoute_tasks;
